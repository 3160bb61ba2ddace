package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.util.Optional;
import org.bolabaden.outrider.cli.edit.merge.FileMerge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Merges the files {@code theirs} and {@code ours}, which both began as {@code base}, into {@code merged}. */
@Command(name = "merge", hidden = true, description = "Merges two edits of a file, and fails if they conflict.")
final class MergeEditsCommand extends SettingsRolloutHelperCommand {
    @Parameters(index = "1", paramLabel = "FILE", description = "The name of the edited file")
    String file = "";

    @Override
    public Integer call() throws IOException {
        CopiedFiles versions = new CopiedFiles(directory);
        Optional<String> merged = new FileMerge(
                        versions.readIfExists("theirs"), versions.readIfExists("base"), versions.readIfExists("ours"))
                .of(file);
        if (merged.isEmpty()) {
            return UNHEALTHY;
        }
        versions.write("merged", merged.get());
        return FINE;
    }
}
