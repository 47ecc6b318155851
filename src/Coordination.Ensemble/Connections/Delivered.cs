using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>Items that were handed over to a sink, and are not accounted for yet.</summary>
/// <param name="Items">How many items.</param>
/// <param name="Answers">How many of them are answers.</param>
/// <param name="Events">How many of them are events.</param>
/// <param name="AnswerBytes">The bytes of the answers, as <see cref="OutboundItem.Bytes"/> counts them.</param>
/// <param name="EventBytes">The bytes of the events.</param>
internal readonly record struct Delivered(int Items, int Answers, int Events, long AnswerBytes, long EventBytes)
{
    public Delivered With(in OutboundItem item) => item.Body switch
    {
        WatchEvent => this with { Items = Items + 1, Events = Events + 1, EventBytes = EventBytes + item.Bytes },
        CloseReason or ConnectResponse or Receipt => this with { Items = Items + 1 },
        _ => new(Items + 1, Answers + 1, Events, AnswerBytes + item.Bytes, EventBytes),
    };
}
