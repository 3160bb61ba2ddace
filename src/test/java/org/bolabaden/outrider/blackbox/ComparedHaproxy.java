package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;

/** One HAProxy of {@link FixedKinds}, and a client for each of its {@code listen} sections. */
final class ComparedHaproxy implements AutoCloseable {
    static final String FAILED = "failed";
    static final String WRITTEN = "written";
    // The weights 3:2:1 give each server a turn within six requests.
    private static final int REQUESTS = 8;

    private final Map<String, Integer> ports = new TreeMap<>();
    private final HaproxyProcess process;

    ComparedHaproxy(HaproxyVersion version, String file) {
        String bound = Pattern.compile("(?m)^listen (\\S+)$")
                .matcher(file)
                .replaceAll(head ->
                        "$0\n    bind 127.0.0.1:" + ports.computeIfAbsent(head.group(1), kind -> Sidecar.freePort()));
        process = HaproxyProcess.of(version)
                .masterWorker()
                .section(bound, List.of())
                .start();
    }

    HaproxyProcess process() {
        return process;
    }

    int port(String kind) {
        return ports.get(kind);
    }

    void reload() throws IOException, InterruptedException {
        long worker = process.read().worker().pid();
        process.reload();
        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .until(() -> process.read().worker().pid() != worker);
    }

    /** Returns the different answers that clients get, by the kind of file. */
    Map<String, Set<String>> answers() {
        Map<String, Set<String>> responses = new TreeMap<>();
        ports.forEach((kind, port) -> responses.put(
                kind,
                Stream.generate(() -> kind.startsWith("redis") ? write(port) : request(port))
                        .limit(REQUESTS)
                        .collect(Collectors.toCollection(TreeSet::new))));
        return responses;
    }

    static String request(int port) {
        String response = exchange(port, "GET / HTTP/1.0\r\nCookie: SERVER=two\r\n\r\n");
        return response.matches("(?s)HTTP/1.. 200.*")
                ? response.lines().toList().getLast()
                : FAILED;
    }

    private static String write(int port) {
        return exchange(port, "SET key value\r\nQUIT\r\n").startsWith("+OK") ? WRITTEN : FAILED;
    }

    private static String exchange(int port, String request) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException broken) {
            return FAILED;
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
