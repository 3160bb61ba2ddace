package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.NodeSpecificSettingsRewriter;
import org.bolabaden.outrider.cli.edit.merge.ByteText;
import org.bolabaden.outrider.cli.edit.merge.Edition;
import org.bolabaden.outrider.cli.edit.merge.History;
import org.bolabaden.outrider.cli.edit.merge.Plan;
import org.bolabaden.outrider.cli.edit.merge.Receiver;
import org.bolabaden.outrider.cli.edit.merge.Sender;
import org.bolabaden.outrider.cli.edit.merge.SharedFiles;
import org.bolabaden.outrider.cli.edit.merge.Translation;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads the directories of this node and of the others, and writes into each what {@link Sender} has planned. */
@Command(name = "plan", hidden = true, description = "Works out what this node's edits change on the other nodes.")
final class PlanSettingsCommand extends SettingsRolloutHelperCommand {
    private static final Pattern ADDRESS_LOOKUP = Pattern.compile("(?m)^[^#\n]*\\b(echo|interface):");

    @Parameters(index = "1..*", paramLabel = "OTHER")
    List<Path> others = new ArrayList<>();

    @Option(names = "--overwrite", paramLabel = "FILE", description = "Discard the other nodes' edits of this file")
    List<String> overwrite = new ArrayList<>();

    @Option(names = "--public-address", paramLabel = "NODE=ADDRESS", description = "The address to publish in DNS")
    List<String> publicAddresses = new ArrayList<>();

    @Option(names = "--offer", description = "Send only the edits of earlier runs, and none of an overwritten file")
    boolean offer;

    @Override
    public Integer call() throws IOException {
        CopiedFiles here = new CopiedFiles(directory);
        Sender sender = new Sender(
                here.below("next").read(),
                new History(editions(directory), here.below("past").read()),
                hasEdge(directory));
        if (sender.shared().getOrDefault(SharedFiles.WATCHER, "").contains("\0")) {
            throw new IOException(
                    SharedFiles.WATCHER + " is in UTF-16, whose lines apply cannot merge: save it in UTF-8");
        }
        Set<String> overwritten = overwrite.stream().map(ByteText::of).collect(Collectors.toSet());
        History fresh = offer
                ? new History(List.of(), Map.of())
                : sender.newEditions(nextName(), here.below("made").read().keySet(), overwritten);
        write(here, fresh);
        here.write("replaced", ByteText.joined(sender.replacedFiles()));
        for (Path other : others) {
            write(new CopiedFiles(other), sender, changeOf(other, sender, overwritten, fresh));
        }
        return FINE;
    }

    private String nextName() throws IOException {
        List<Edition> known = new ArrayList<>(editions(directory));
        for (Path other : others) {
            known.addAll(editions(other));
        }
        return Edition.nameAfter(known, UUID.randomUUID().toString());
    }

    private Sender.Change changeOf(Path other, Sender sender, Set<String> overwritten, History fresh)
            throws IOException {
        CopiedFiles node = new CopiedFiles(other);
        Receiver receiver =
                new Receiver(node.below("present").read(), node.below("made").read(), editions(other), hasEdge(other));
        Translation translation = translation(other, sender);
        try {
            return offer
                    ? sender.asOfLastRun(receiver, overwritten).changeOf(receiver, translation, Set.of(), fresh)
                    : sender.changeOf(receiver, translation, overwritten, fresh);
        } catch (YamlEngineException unreadable) {
            // The parser's message quotes the file, which may hold a secret.
            throw new IOException("a settings file is not valid YAML: run 'outrider lint' on "
                    + translation.rewriter().to().name()
                    + ", and check this node's lines that are marked '# this node only'");
        }
    }

    private Translation translation(Path other, Sender sender) throws IOException {
        boolean looksUp = ADDRESS_LOOKUP
                .matcher(sender.shared().getOrDefault(SharedFiles.WATCHER, ""))
                .find();
        Optional<String> given = publicAddresses.reversed().stream()
                .map(option -> option.split("=", 2))
                .filter(option -> (other.getFileName() + ".").startsWith(option[0] + "."))
                .map(option -> option[1])
                .findFirst();
        List<String> nodes = Stream.of(facts(other).getProperty("NODES", "").split(" "))
                .map(node -> node.replaceFirst(".*=", ""))
                .toList();
        return new Translation(
                new NodeSpecificSettingsRewriter(
                        host(directory, Optional.empty(), looksUp), host(other, given, looksUp)),
                nodes,
                given.isPresent());
    }

    /**
     * The option wins over node.env. The address of a network interface counts last, and not where the nodes look their
     * addresses up.
     */
    private static NodeSpecificSettingsRewriter.Host host(Path node, Optional<String> given, boolean looksUp)
            throws IOException {
        Properties facts = facts(node);
        String stored = facts.getProperty("PUBLIC_ADDRESS", "");
        String ofInterface = facts.getProperty("INTERFACE_ADDRESS", "");
        return new NodeSpecificSettingsRewriter.Host(
                facts.getProperty("NODE", ""),
                facts.getProperty("NODE_ADDRESS", ""),
                given.orElse(stored.isEmpty() && !looksUp ? ofInterface : stored),
                facts.getProperty("DOCKER_ADDRESS", "").replace("none", ""),
                ByteText.unicode(new CopiedFiles(node).read("present/" + SharedFiles.WATCHER)));
    }

    private static List<Edition> editions(Path node) throws IOException {
        return Edition.parse(new CopiedFiles(node).read("editions"));
    }

    private static boolean hasEdge(Path node) throws IOException {
        return facts(node).getProperty("PROFILES", "").contains("edge");
    }

    private static void write(CopiedFiles node, Sender sender, Sender.Change change) throws IOException {
        CopiedFiles next = node.below("next");
        CopiedFiles merged = node.below("merged");
        next.change(sender.shared(), change.sent());
        for (Plan.Step step : change.plan().steps()) {
            if (step.action() == Plan.Action.ADD || step.action() == Plan.Action.CHANGE) {
                merged.copy(step.file(), next);
            }
        }
        merged.change(merged.read(), change.plan().merged());
        node.write(
                "plan",
                ByteText.joined(
                        change.plan().steps().stream().map(Plan.Step::line).toList()));
        write(node, change.history());
    }

    private static void write(CopiedFiles node, History history) throws IOException {
        node.below("history").change(Map.of(), history.texts());
        node.write("history/index", Edition.index(history.index()));
    }
}
