package org.bolabaden.outrider.cli.demo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** The programs that the demo uses. Each is empty if it is not on the PATH. */
record InstalledPrograms(Optional<Path> traefik, Optional<Path> haproxy, Optional<Path> redis) {
    static final String NO_TRAEFIK = "no Traefik 3 is on the PATH (./demo fetches one, and needs no root for that)";
    static final String NO_HAPROXY = "haproxy is not installed";
    static final String NO_REDIS = "redis-server is not installed";

    static InstalledPrograms find() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return new InstalledPrograms(
                on(path, "traefik").filter(InstalledPrograms::isTraefik3).findFirst(),
                // Debian has haproxy in /usr/sbin, which is not on every user's PATH.
                on(path + ":/usr/sbin:/usr/local/sbin", "haproxy").findFirst(),
                on(path, "redis-server").findFirst());
    }

    /** Returns why the demo cannot show weights, or empty if it can. */
    Optional<String> whyNoWeights() {
        return haproxy.isEmpty() ? Optional.of(NO_HAPROXY) : Optional.empty();
    }

    /** Returns why the demo cannot show Redis, whose clients connect through HAProxy, or empty if it can. */
    Optional<String> whyNoRedis() {
        if (redis.isPresent()) {
            return whyNoWeights();
        }
        return Optional.of(haproxy.isPresent() ? NO_REDIS : "haproxy and redis-server are not installed");
    }

    private static Stream<Path> on(String path, String name) {
        return Stream.of(path.split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program));
    }

    private static boolean isTraefik3(Path program) {
        try (ProcessRunner runner = new ProcessRunner()) {
            return runner.run(List.of(program.toString(), "version"), Map.of(), Duration.ofSeconds(30))
                            instanceof ProcessRunner.Result.Ended ended
                    && ended.output().matches("(?s)Version: +v?[3-9].*");
        }
    }
}
