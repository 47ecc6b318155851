using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>Reads places of devices, such as <c>root=default rack=r1 host=h7</c>.</summary>
internal static class DeviceLocation
{
    /// <exception cref="ArgumentException">The text is not of that form.</exception>
    public static (string Type, string Bucket)[] Parse(string location) =>
        TryParse(location, out (string, string)[] place) ? place : throw new ArgumentException(
            $"The place '{location}' is not of the form 'root=default rack=r1 host=h7'.", nameof(location));

    public static bool TryParse(string location, out (string Type, string Bucket)[] place)
    {
        List<(string, string)> found = [];
        foreach (string part in location.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            string[] sides = part.Split('=');
            if (sides is not [{ Length: > 0 } type, { Length: > 0 } bucket])
            {
                place = [];
                return false;
            }

            found.Add((type, bucket));
        }

        place = [.. found];
        return true;
    }

    /// <summary>Adds a device to a map, with the place and the class of its description.</summary>
    /// <exception cref="CrushEditException">
    /// The map lacks a type of the place, or has the name already. Or the place lacks a type that the rule chooses.
    /// </exception>
    public static PlacementMap Admit(PlacementMap map, DeviceDescription device)
    {
        PlacementMap next = map.Edit(edit =>
        {
            string name = device.Name ?? $"osd.{device.Id}";
            edit.AddDevice(device.Id, device.Weight, name, Parse(device.Location));
            return device.DeviceClass is { } deviceClass ? edit.SetDeviceClass(name, deviceClass) : edit;
        });

        return FindMissingType(next, device.Id) is { } type
            ? throw new CrushEditException(
                $"It would lie in no bucket of type {next.Crush.TypeNames[type]}, which the rule chooses. Each replica "
                + "that draws it would be given up.")
            : next;
    }

    /// <summary>A type that the rule chooses, and passes by on its way to a device; null if there is none.</summary>
    private static int? FindMissingType(PlacementMap map, int device)
    {
        int taken = 0;
        foreach (RuleStep step in map.Crush.FindRule(map.Pool.RuleId)!.Steps) // Not null: the map has checked it.
        {
            taken = step.Op == RuleOp.Take ? step.Arg1 : taken;
            if (step.IsChoose && step.Arg2 != 0 && Reaches(map.Crush, taken, device, without: step.Arg2))
                return step.Arg2;
        }

        return null;
    }

    private static bool Reaches(CrushMap crush, int bucket, int device, int without)
    {
        foreach (int item in crush.FindBucket(bucket) is { } found ? found.Items : [])
        {
            if (item == device || (crush.FindBucket(item)?.Type != without && Reaches(crush, item, device, without)))
                return true;
        }

        return false;
    }
}
