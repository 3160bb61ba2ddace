package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.edit.merge.ByteText;
import org.bolabaden.outrider.cli.edit.merge.NamedPaths;
import org.bolabaden.outrider.cli.edit.merge.SharedFiles;
import picocli.CommandLine.Command;

/** Takes what is marked as local out of {@code next/}, and lists the paths that the rest names in {@code named}. */
@Command(name = "share", hidden = true, description = "Reduces copies of this node's settings to what it shares.")
final class SharedSettingsCommand extends SettingsRolloutHelperCommand {
    @Override
    public Integer call() throws IOException {
        CopiedFiles node = new CopiedFiles(directory);
        Map<String, String> all = node.below("next").read();
        Map<String, String> shared = SharedFiles.of(all);
        node.below("next").change(all, shared);
        node.write("named", ByteText.joined(List.copyOf(NamedPaths.in(shared))));
        return FINE;
    }
}
