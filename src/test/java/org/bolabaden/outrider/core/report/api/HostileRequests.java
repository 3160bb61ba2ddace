package org.bolabaden.outrider.core.report.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.GeneratedRegistries;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.api.access.SameOriginCheck;
import org.bolabaden.outrider.core.report.api.agentcheck.AgentCheckReply;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** What comes in at the HTTP interface and at the agent-check, by anybody who reaches them. */
public final class HostileRequests {
    private HostileRequests() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws Exception {
        Path directory = Files.createDirectories(scratch.resolve("api"));
        Files.copy(
                Path.of("src/test/resources/registry/good/services-design.yaml"), directory.resolve("services.yaml"));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        Plan plan = GeneratedRegistries.plan(configDirectory.registry(configDirectory.settings()), 1);
        return List.of(
                Target.refusing("drain-request", IllegalArgumentException.class, HostileRequests::wish)
                        .by(new JsonGrammar()),
                Target.answering("agent-question", input -> agent(plan, text(input))),
                Target.answering("origin", HostileRequests::origin));
    }

    private static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    private static Reading wish(byte[] input) throws IOException {
        DrainRequest request = DrainRequestParser.read(text(input));
        List<String> told = new ArrayList<>();
        request.reason().ifPresent(told::add);
        return Reading.taken().telling(told);
    }

    /** A response is one line: HAProxy reads words of it. */
    private static Reading agent(Plan plan, String request) {
        return AgentCheckReply.to(request, new NodeName("node1.bolabaden.org"), plan, Drains.NONE)
                .map(line -> {
                    if (!line.endsWith("\n")) {
                        throw new IllegalStateException("an answer without an end: " + line);
                    }
                    return Reading.taken().telling(line.substring(0, line.length() - 1));
                })
                .orElse(Reading.of(false));
    }

    /** Three lines: the page's origin, the scheme of the request, and its Host header. */
    private static Reading origin(byte[] input) {
        String[] lines = text(input).split("\n", 3);
        boolean own =
                SameOriginCheck.is(lines[0], lines.length > 1 ? lines[1] : null, lines.length > 2 ? lines[2] : null);
        return Reading.of(own | SameOriginCheck.isLoopback(lines[0]));
    }
}
