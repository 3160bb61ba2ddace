package org.bolabaden.outrider.endtoend.docker;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Clients that send ten requests a second to each host, every other one a POST, and wait a minute for each response.
 */
final class Shoppers implements AutoCloseable {
    private final Path log;
    private final Path stop;
    private final Process process;

    record Request(long began, long millis, String door, String method, String path, String outcome) {
        boolean failed() {
            return !outcome.equals("200");
        }
    }

    Shoppers(DockerHosts hosts, String site, List<DockerHost> nodes) throws IOException {
        Path own = Files.createTempDirectory(hosts.directory(), "shoppers");
        log = own.resolve("log");
        stop = own.resolve("stop");
        Stream<String> words =
                Stream.of("/usr/bin/python3", "src/test/resources/docker/shoppers.py", site, stop.toString());
        process = hosts.network()
                .start(
                        DockerHosts.CLIENT,
                        log,
                        Stream.concat(words, nodes.stream().map(DockerHost::address))
                                .toArray(String[]::new));
        hosts.tool(30, "favour", String.valueOf(process.pid()));
        awaitServed();
    }

    /** Waits until the last forty requests have begun after this call, and were all served. */
    void awaitServed() {
        long from = System.currentTimeMillis();
        await("the site serves")
                .atMost(VisitedFleet.TIMEOUT)
                .until(() -> requests().reversed().stream()
                                .takeWhile(request -> request.began() >= from && !request.failed())
                                .count()
                        >= 40);
    }

    /** Stops the clients, and returns all their requests. */
    List<Request> stop() throws IOException {
        close();
        return requests();
    }

    private List<Request> requests() throws IOException {
        String text = Files.readString(log);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 6))
                .map(words -> new Request(
                        Long.parseLong(words[0]), Long.parseLong(words[1]), words[2], words[3], words[4], words[5]))
                .toList();
    }

    @Override
    public void close() throws IOException {
        Files.writeString(stop, "");
        process.onExit().join();
    }
}
