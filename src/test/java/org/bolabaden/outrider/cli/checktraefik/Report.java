package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Writes the table of a run into the build directory. */
final class Report {
    private static final String HEAD = """
            | set-up | requests | answered differently | failed |
            |---|--:|--:|--:|
            """;

    private Report() {}

    static void write(String proxy, Map<SetUp, List<ClientResponses>> requests) throws IOException {
        StringBuilder table = new StringBuilder(HEAD);
        for (Map.Entry<SetUp, List<ClientResponses>> tried : requests.entrySet()) {
            SetUp setUp = tried.getKey();
            List<ClientResponses> all = tried.getValue();
            table.append("| [%s](../src/test/resources/beside/%s) | %,d | %,d | %,d |%n"
                    .formatted(
                            setUp.title(),
                            setUp.files(),
                            sum(all, ClientResponses::requests),
                            sum(all, ClientResponses::different),
                            sum(all, ClientResponses::failed)));
        }
        Files.writeString(Path.of("target", "beside-" + proxy + ".md"), table);
    }

    private static int sum(List<ClientResponses> requests, ToIntFunction<ClientResponses> count) {
        return requests.stream().mapToInt(count).sum();
    }
}
