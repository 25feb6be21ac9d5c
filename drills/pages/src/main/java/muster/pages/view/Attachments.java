package muster.pages.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Other files in the run's folder, as text; null if a file does not exist.
 *
 * @param drill the drill's file
 * @param plan the plan
 * @param command the command line
 * @param files the names of the existing raw files, in order
 * @param shared true if the page is for readers who have neither the folder nor the servers
 */
public record Attachments(
        @Nullable String drill,
        @Nullable String plan,
        @Nullable String command,
        List<String> files,
        boolean shared) {

    /** Creates the attachments of the report in a run's own folder. */
    public Attachments(@Nullable String drill, @Nullable String plan, @Nullable String command, List<String> files) {
        this(drill, plan, command, files, false);
    }

    public Attachments {
        files = List.copyOf(files);
    }
}
