package org.bolabaden.outrider.endtoend.docker;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A site whose Compose project gets one command again and again, under clients.
 *
 * @param nodes the node where the command is typed, that of the second copy, and one without a copy
 */
record ComposeSite(DockerHosts hosts, ComposeCommand command, int copies, List<DockerHost> nodes) {

    /** The port of a second Traefik on each host, which has the same containers and knows nothing of Outrider. */
    static final int ALONE = 8443;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MILLIS_APART = 100;
    private static final int IN_A_ROW = 15;

    record SentRequest(long began, String door, String outcome) {

        boolean failed() {
            return !outcome.startsWith("200 served by");
        }
    }

    /** The requests from a command's start until the site had settled. */
    record Run(List<SentRequest> requests) {

        long lost(String door) {
            return failures(door).getCount();
        }

        /** Returns the time from the first failed request to the last. */
        long millisOut(String door) {
            LongSummaryStatistics failed = failures(door);
            return failed.getCount() == 0 ? 0 : failed.getMax() - failed.getMin() + MILLIS_APART;
        }

        /** Returns a line for each request that failed there, with its time and what it got. */
        List<String> losses(String door) {
            return failed(door)
                    .map(request -> Instant.ofEpochMilli(request.began()) + " " + request.outcome())
                    .toList();
        }

        private Stream<SentRequest> failed(String door) {
            return requests.stream().filter(request -> request.door().equals(door) && request.failed());
        }

        private LongSummaryStatistics failures(String door) {
            return failed(door).mapToLong(SentRequest::began).summaryStatistics();
        }
    }

    private String name() {
        return command.word() + copies;
    }

    String host() {
        return name() + "." + Internet.DOMAIN;
    }

    List<String> doors() {
        return nodes.stream().map(node -> node.address() + ":443").toList();
    }

    String alone() {
        return nodes.getFirst().address() + ":" + ALONE;
    }

    /** No label names Traefik's service, so Traefik names it after the project. */
    void start() {
        nodes.subList(0, copies).forEach(node -> node.sh("""
                mkdir -p /run/sites/%1$s; cd /run/sites/%1$s
                cat >compose.yaml <<'END'
                services:
                  web:
                    image: ${IMAGE:-site:0}
                    hostname: %3$s
                    command: [sh, -c, "sleep ${DELAY:-0}; exec nginx -g 'daemon off;'"]
                    expose: [80]
                    labels:
                      traefik.enable: true
                      traefik.http.routers.%1$s.rule: Host(`%2$s`)
                      outrider.copies: pool
                END
                docker compose up -d 2>&1
                """.formatted(name(), host(), node.name())));
    }

    void awaitServed() {
        for (DockerHost node : nodes) {
            await(host() + " at " + node)
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> node.api("/api/v1/backends")
                                    .valueStream()
                                    .filter(one -> one.path("service").asText().equals(host()))
                                    .filter(one -> one.path("status").asText().equals("up"))
                                    .count()
                            == copies);
        }
    }

    List<Run> measure(int runs) throws IOException {
        Path stop = hosts.directory().resolve(name() + ".stop");
        Stream<String> words = Stream.of(
                "/usr/bin/python3", "src/test/resources/docker/visitors.py", host(), stop.toString(), alone());
        Process clients = hosts.network()
                .start(
                        DockerHosts.CLIENT,
                        log(),
                        Stream.concat(words, doors().stream()).toArray(String[]::new));
        List<Long> marks = new ArrayList<>();
        try {
            // These clients come at a fixed rate. Without this, all containers of a host would share what one of
            // Docker's processes gets.
            hosts.tool(30, "favour", String.valueOf(clients.pid()));
            marks.add(settled());
            for (int run = 1; run <= runs; run++) {
                nodes.getFirst().sh("exec 2>&1; cd /run/sites/%s; RUN=%d; %s".formatted(name(), run, command.script));
                marks.add(settled());
            }
        } finally {
            Files.createFile(stop);
            clients.onExit().join();
        }
        List<SentRequest> all = requests();
        return IntStream.range(0, runs)
                .mapToObj(run -> new Run(all.stream()
                        .filter(request -> request.began() >= marks.get(run) && request.began() < marks.get(run + 1))
                        .toList()))
                .toList();
    }

    /** Waits until every Traefik answers steadily, and the own node from its own container. Returns that time. */
    private long settled() {
        long from = System.currentTimeMillis();
        await(host() + " settles")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    List<SentRequest> newest = requests().reversed().stream()
                            .filter(request -> request.began() >= from)
                            .toList();
                    return Stream.concat(doors().stream(), Stream.of(alone())).allMatch(door -> isSteady(door, newest));
                });
        return System.currentTimeMillis();
    }

    private boolean isSteady(String door, List<SentRequest> newest) {
        String server = door.equals(doors().getFirst()) ? nodes.getFirst().name() : "";
        return newest.stream()
                        .filter(request -> request.door().equals(door))
                        .takeWhile(request ->
                                !request.failed() && request.outcome().endsWith(server))
                        .count()
                >= IN_A_ROW;
    }

    private Path log() {
        return hosts.directory().resolve(name() + ".visits");
    }

    private List<SentRequest> requests() throws IOException {
        String text = Files.readString(log());
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new SentRequest(Long.parseLong(words[0]), words[1], words[2]))
                .sorted(Comparator.comparingLong(SentRequest::began))
                .toList();
    }
}
