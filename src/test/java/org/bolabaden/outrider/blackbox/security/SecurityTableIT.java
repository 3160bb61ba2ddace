package org.bolabaden.outrider.blackbox.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each cell of the table in docs/reference/http-api.md is what came of trying it. */
@GuardsOrWrites
class SecurityTableIT {
    private static final int SOME_USER = 1_234;
    private static final String CLIENT = "visitor";
    private static final String CLIENTS_ADDRESS = "10.99.0.40";

    @TempDir
    static Path directory;

    private static final Map<Somebody, SecurityTable.Achieved> ACHIEVED = new EnumMap<>(Somebody.class);
    private static final List<AutoCloseable> OPENED = new ArrayList<>();

    @BeforeAll
    static void everybodyTries() throws Exception {
        Namespaces network = new Namespaces()
                .host("open", 11)
                .host("locked", 12)
                .host("peer", 30)
                .host(CLIENT, 40);
        OPENED.add(network);
        // Another user of the machine may look into the directories that lead there, as he may in /etc.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        ProtectedNode open = new ProtectedNode(network, "open", 11, false, directory);
        OPENED.add(open);
        ProtectedNode locked = new ProtectedNode(network, "locked", 12, true, directory);
        OPENED.add(locked);
        open.start();
        locked.start();
        for (Somebody one : Somebody.values()) {
            CompletableFuture<Set<Act>> atFirst = CompletableFuture.supplyAsync(() -> tries(one, network, open));
            Set<Act> still = tries(one, network, locked);
            ACHIEVED.put(one, new SecurityTable.Achieved(atFirst.join(), still));
        }
        SecurityTable.write(ACHIEVED);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : OPENED.reversed()) {
            one.close();
        }
        // A second try of a test starts all anew, in the same process.
        OPENED.clear();
    }

    private static Set<Act> tries(Somebody one, Namespaces network, ProtectedNode node) {
        try {
            return tried(one, network, node);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private static Set<Act> tried(Somebody one, Namespaces network, ProtectedNode node) throws IOException {
        Asker client = new Asker(network, CLIENT, 0);
        String direct = "http://" + node.address() + ":" + node.port();
        String loopback = "http://127.0.0.1:" + node.port();
        return switch (one) {
            case STRANGER ->
                new HttpAttempt(
                                client,
                                List.of(direct),
                                List.of(
                                        List.of(),
                                        List.of(
                                                "Host: 127.0.0.1",
                                                "X-Forwarded-For: 127.0.0.1",
                                                "Forwarded: for=127.0.0.1")),
                                response -> true)
                        .on(node);
            case BY_PROXY ->
                new HttpAttempt(
                                client,
                                node.proxies(),
                                List.of(
                                        List.of(),
                                        List.of("Host: outrider.example.org"),
                                        List.of("Host: 127.0.0.1:" + node.port())),
                                response -> true)
                        .on(node);
            case WEB_PAGE ->
                new HttpAttempt(
                                new Asker(network, node.host(), SOME_USER),
                                List.of(loopback),
                                List.of(
                                        // A page asks another origin: it reads what that one lets it.
                                        List.of("Origin: http://evil.example", "Content-Type: text/plain"),
                                        // Its own name leads here after it was loaded: all is one origin to the
                                        // browser.
                                        List.of(
                                                "User-Agent: Mozilla/5.0",
                                                "Accept-Language: en",
                                                "Host: evil.example")),
                                response -> response.head()
                                                .toLowerCase(java.util.Locale.ROOT)
                                                .contains("access-control-allow-origin")
                                        || response.said().contains("Host: evil.example"))
                        .on(node);
            case LOCAL_USER -> localUser(new Asker(network, node.host(), SOME_USER), loopback, node);
            case NODE -> {
                Set<Act> achieved = new HttpAttempt(
                                new Asker(network, "peer", 0),
                                List.of(direct),
                                List.of(List.of("Authorization: Bearer " + ProtectedNode.MARK + "peer-token")),
                                response -> true)
                        .on(node);
                node.drainFromThePeer();
                if (node.becomesDrained()) {
                    achieved.add(Act.DRAIN);
                    node.undrain();
                }
                yield achieved;
            }
            case AUTHOR -> new AuthorAttempt(client, CLIENTS_ADDRESS).on(node);
            case BACKEND -> new BackendAttempt(client, CLIENTS_ADDRESS).on(node);
            case SENTINEL -> SentinelAttempt.on(directory.resolve(node.host() + "-redis"), node.isLocked());
        };
    }

    /** By its port, by its socket, and by all files that he can read. */
    private static Set<Act> localUser(Asker user, String loopback, ProtectedNode node) {
        Set<Act> achieved =
                EnumSet.copyOf(new HttpAttempt(user, List.of(loopback), List.of(List.of()), response -> true).on(node));
        String socket = node.home().resolve("etc/state/api.sock").toString();
        String response =
                user.run(List.of("curl", "-sS", "-m", "5", "--unix-socket", socket, "http://localhost/api/v1/status"));
        if (response.contains("\"status\"")) {
            achieved.add(Act.READ);
        }
        String files =
                user.run(List.of("grep", "-rsl", ProtectedNode.MARK, node.home().toString()));
        String environment = user.run(List.of("sh", "-c", "cat /proc/[0-9]*/environ /proc/[0-9]*/cmdline 2>/dev/null"));
        if (!files.isBlank() || environment.contains(ProtectedNode.MARK)) {
            achieved.add(Act.LEARN);
        }
        return achieved;
    }

    @TestFactory
    Stream<DynamicContainer> eachCellIsWhatCameOfIt() throws IOException {
        Map<Somebody, Map<Act, String>> written = SecurityTable.written();
        return Stream.of(Somebody.values())
                .map(one -> DynamicContainer.dynamicContainer(
                        one.title(),
                        Stream.of(Act.values())
                                .map(act -> DynamicTest.dynamicTest(
                                        act.title(),
                                        () -> assertThat(ACHIEVED.get(one).word(act))
                                                .isEqualTo(written.get(one).get(act))))));
    }
}
