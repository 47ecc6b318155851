namespace Coordination.Recipes.VirtualIp;

/// <summary>
/// The event ids of this package: 8000 to 8999. Those of the interface, the packets and the virtual router end at 8199.
/// </summary>
internal static class EventIds
{
    public const int AddressesTaken = 8000;
    public const int AddressesGivenUp = 8001;
    public const int AddressPutBack = 8002;
    public const int AddressRefused = 8003;
    public const int AddressNotRemoved = 8004;
    public const int InterfaceUp = 8005;
    public const int InterfaceDown = 8006;
    public const int InterfaceUnusable = 8007;
    public const int AddressesKept = 8008;
    public const int AddressInUse = 8009;
    public const int NotAnnounced = 8050;
    public const int NotSent = 8051;
    public const int NotJoined = 8052;
    public const int LocalSourcesNeeded = 8053;
    public const int SourceNotOwn = 8054;
    public const int RouterChanged = 8100;
    public const int PacketRefused = 8101;
    public const int RouterDiffers = 8102;
    public const int RouterConflict = 8103;
    public const int AdvertisementLate = 8104;
    public const int AddressRefusedAgain = 8105;
}
