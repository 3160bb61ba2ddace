package org.bolabaden.outrider.features.fleet.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** What other sidecars say, and what is kept of it. */
public final class HostilePeers {
    private HostilePeers() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws IOException {
        Path directory = Files.createDirectories(scratch.resolve("peers"));
        return List.of(
                Target.refusing(
                                "peer-answer",
                                IllegalArgumentException.class,
                                input -> told(NodeReportJson.read(input)))
                        .by(new JsonGrammar()),
                Target.refusing("peers-file", IOException.class, input -> {
                            Files.write(PeerReportsFile.in(directory).path(), input);
                            return Reading.of(
                                    !PeerReportsFile.in(directory).read().isEmpty());
                        })
                        .by(new JsonGrammar()));
    }

    /** What a peer's words are shown as, by the interface, the page and the commands. */
    public static Reading told(NodeReport report) {
        List<String> lines = new ArrayList<>(
                List.of(report.software(), report.registry(), report.node().toString()));
        report.isolated().ifPresent(lines::add);
        report.drains().drains().all().forEach(drain -> drain.reason().ifPresent(lines::add));
        // It goes on to others as this node keeps it.
        NodeReportJson.read(NodeReportJson.write(report));
        return Reading.taken().telling(lines.subList(0, Math.min(lines.size(), 500)));
    }
}
