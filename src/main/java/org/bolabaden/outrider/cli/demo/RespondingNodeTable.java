package org.bolabaden.outrider.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which node answers for each name, through each of the nodes. */
record RespondingNodeTable(String text, boolean allServed) {
    /** Enough requests to reach both copies of a site, also while one has half of its weight. */
    private static final int REQUESTS = 4;

    /** Asks every node for each name. */
    static RespondingNodeTable ask(
            List<String> names, List<DemoNode> nodes, BiFunction<DemoNode, String, DemoResponse> request) {
        List<String> lines = new ArrayList<>();
        boolean allServed = true;
        for (String name : names) {
            StringBuilder line = new StringBuilder("    %-13s ".formatted(name));
            for (DemoNode node : nodes) {
                List<DemoResponse> responses = Stream.generate(() -> request.apply(node, name))
                        .limit(REQUESTS)
                        .toList();
                allServed &= responses.stream().allMatch(DemoResponse::served);
                line.append("via %s: %-11s  ".formatted(node.name(), different(responses)));
            }
            lines.add(line.toString().stripTrailing());
        }
        return new RespondingNodeTable(String.join("\n", lines), allServed);
    }

    private static String different(List<DemoResponse> responses) {
        return responses.stream().map(DemoResponse::text).distinct().sorted().collect(Collectors.joining(" "));
    }
}
