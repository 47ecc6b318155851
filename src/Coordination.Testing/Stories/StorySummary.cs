using System.Text;

namespace Coordination.Testing;

/// <summary>
/// The story in some thirty lines, for the message of the failure. What looks wrong is always among them.
/// </summary>
internal static class StorySummary
{
    private const int MostRows = 30;
    private const int MostMarkedRows = 10;

    public static void Append(StringBuilder message, FailureStory story)
    {
        StoryRow[] rows = [.. story.Rows.Where(row => !row.IsDetail || row.Mark is not null)];
        int marked = 0;
        bool isGap = false;
        int width = story.Processes.Select(process => process.Length).DefaultIfEmpty().Max();
        for (int i = 0; i < rows.Length; i++)
        {
            bool isShown = i >= rows.Length - MostRows || (rows[i].Mark is not null && marked++ < MostMarkedRows);
            if (isShown)
                Append(message, rows[i], width);
            else if (!isGap)
                message.AppendLine("         …");
            isGap = !isShown;
        }
    }

    private static void Append(StringBuilder message, StoryRow row, int width)
    {
        message.Append(row.Mark is null ? "  " : "> ").Append(StoryText.Of(row.At).PadLeft(12)).Append("  ")
            .Append(row.Process.PadRight(width)).Append("  ").AppendLine(row.Text.Split('\n')[0].TrimEnd());
        if (row.Mark is not null)
            message.Append(' ', width + 18).Append("^ ").Append(row.Mark).AppendLine(".");
    }
}
