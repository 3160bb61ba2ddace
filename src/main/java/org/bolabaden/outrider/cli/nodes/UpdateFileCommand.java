package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.ForwardedHeadersJoin;
import org.bolabaden.outrider.cli.edit.TraefikEntryPoints;
import org.bolabaden.outrider.cli.edit.TrustedNodes;
import org.bolabaden.outrider.cli.edit.merge.ByteText;
import org.bolabaden.outrider.cli.edit.merge.InstalledFileUpdate;
import org.bolabaden.outrider.cli.edit.merge.SharedFiles;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Merges the files {@code present} and {@code next}, which both began as {@code made}, into {@code merged}. For
 * traefik.yml it also writes {@code entry-points}, and the empty file {@code same} if Traefik needs no restart for the
 * difference.
 */
@Command(name = "update", hidden = true, description = "Merges the owner's edits into a file of the installer's.")
final class UpdateFileCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "DIRECTORY")
    Path directory = Path.of("");

    @Parameters(index = "1", paramLabel = "FILE", description = "The path of the edited file")
    String file = "";

    @Parameters(index = "2..*", paramLabel = "ADDRESS", description = "The nodes' addresses")
    List<String> nodes = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        CopiedFiles copies = new CopiedFiles(directory);
        String present = copies.read("present");
        InstalledFileUpdate update = new InstalledFileUpdate(present, copies.read("made"), copies.read("next"), nodes);
        Optional<String> merged = update.text();
        if (merged.isEmpty()) {
            return refuse(ByteText.unicode(update.conflicts()) + "Your change of " + file
                    + " touches lines that change now. Write the new lines in place of yours, run this again, and then"
                    + " make your change anew.");
        }
        if (!file.endsWith(SharedFiles.TRAEFIK)) {
            copies.write("merged", merged.get());
            return FINE;
        }
        try {
            return complete(copies, TrustedNodes.in(ByteText.unicode(present)), ByteText.unicode(merged.get()));
        } catch (YamlEngineException invalid) {
            // The parser's message quotes the file, which may hold a secret.
            return refuse(file + " has a syntax error" + lineOf(invalid) + ". Correct it, and run this again.");
        }
    }

    private int complete(CopiedFiles copies, TrustedNodes before, String merged) throws IOException {
        Optional<String> whole = ForwardedHeadersJoin.in(merged).map(TraefikEntryPoints::withSharedPorts);
        if (whole.isEmpty()) {
            return refuse("The nodes' addresses cannot be added to your forwardedHeaders in " + file
                    + ". Write it without aliases, with each address on a line of its own, and run this again.");
        }
        copies.write("merged", ByteText.of(whole.get()));
        copies.write("entry-points", ByteText.of(ByteText.joined(TraefikEntryPoints.of(whole.get()))));
        if (before.meansTheSameAs(TrustedNodes.in(whole.get()))) {
            copies.write("same", "");
        }
        return FINE;
    }

    private static String lineOf(YamlEngineException invalid) {
        return invalid instanceof MarkedYamlEngineException marked
                ? marked.getProblemMark()
                        .map(mark -> " in line " + (mark.getLine() + 1))
                        .orElse("")
                : "";
    }

    private int refuse(String why) {
        Terminal terminal = terminal();
        why.lines().forEach(line -> terminal.say("    " + line));
        terminal.out().flush();
        return UNHEALTHY;
    }
}
