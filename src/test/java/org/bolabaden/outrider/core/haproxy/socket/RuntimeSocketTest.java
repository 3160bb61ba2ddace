package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.DeleteServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.EnableHealth;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.HealthUp;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetAddress;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetFullWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RuntimeSocketTest {
    private static final ServerRef A = new ServerRef("pool", "a:1");
    private static final ServerRef NEW = new ServerRef("pool", "::1:5");
    private static final ServerRef NOBODY = new ServerRef("pool", "nobody");
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    @EachHaproxy
    void everyCommandIsUnderstoodAndEveryReplyBelongsToItsCommand(HaproxyVersion version) throws Exception {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .backend("pool", "server a:1 127.0.0.1:1 check inter 10s")
                .backend("fixed", "balance source", "server a 127.0.0.1:1")
                .start()) {
            List<RuntimeApiCommand> commands = List.of(
                    new SetState(A, Admin.DRAIN),
                    new SetState(NOBODY, Admin.READY),
                    new SetState(A, Admin.READY),
                    new SetWeight(A, new Weight(256)),
                    new SetWeight(new ServerRef("fixed", "a"), new Weight(9)),
                    new SetFullWeight(new ServerRef("fixed", "a"), false),
                    new SetAddress(A, InetAddress.ofLiteral("127.0.0.7"), 7),
                    new HealthUp(A),
                    new AddServer(NEW, LOOPBACK, 5, new Weight(10), true, ServerOptions.PLAIN),
                    new AddServer(NEW, LOOPBACK, 5, new Weight(10), true, ServerOptions.PLAIN),
                    new AddServer(new ServerRef("fixed", "b"), LOOPBACK, 5, new Weight(10), false, ServerOptions.PLAIN),
                    new EnableHealth(NEW),
                    new DeleteServer(A),
                    new DeleteServer(NEW),
                    new SetState(new ServerRef("nowhere", "a"), Admin.MAINT));

            List<RuntimeReply> replies = haproxy.runtime().send(commands);

            assertThat(replies.stream().map(RuntimeReply::accepted))
                    .containsExactly(
                            true, false, true, true, false, true, true, true, true, false, false, true, false, true,
                            false);
            assertThat(replies.get(4).text()).contains("static LB algorithm");
            assertThat(replies.get(12).text()).contains("maintenance mode");
            assertThat(replies.get(14).text()).isEqualTo("No such backend.");
        }
    }

    @Test
    void oneThatAcceptsAndNeverAnswersIsGivenUpAtTheDeadline() throws Exception {
        try (ServerSocket silent = listen()) {
            RuntimeSocket socket = socketAt(silent, 150);

            assertThatThrownBy(() -> socket.ask("show info"))
                    .isInstanceOf(SocketTimeoutException.class)
                    .hasMessageContaining("did not answer within 150 ms");
        }
    }

    @Test
    void oneThatDribblesIsGivenUpAtTheDeadlineAndReadToItsEnd() throws Exception {
        CompletableFuture<Void> givenUp = new CompletableFuture<>();
        assertReadToItsEnd(
                out -> {
                    while (!givenUp.isDone()) {
                        out.write('x');
                        LockSupport.parkNanos(1_000_000);
                    }
                    out.write(new byte[16 << 20]);
                },
                server -> {
                    assertThatThrownBy(() -> socketAt(server, 150).ask("show info"))
                            .isInstanceOf(SocketTimeoutException.class);
                    givenUp.complete(null);
                });
    }

    @Test
    void anOversizedAnswerIsRefusedAndReadToItsEnd() throws Exception {
        byte[] mebibyte = ("x".repeat(1023) + "\n").repeat(1024).getBytes(StandardCharsets.US_ASCII);
        assertReadToItsEnd(
                out -> {
                    for (int i = 0; i < 64; i++) {
                        out.write(mebibyte);
                    }
                },
                server -> assertThatThrownBy(() -> socketAt(server, 10_000).ask("show info"))
                        .hasMessageContaining("more than 32 MiB"));
    }

    private static void assertReadToItsEnd(Talk talk, Consumer<ServerSocket> asking) throws Exception {
        try (ServerSocket server = listen()) {
            CompletableFuture<Boolean> whole = new CompletableFuture<>();
            Thread.startVirtualThread(() -> {
                answer(server, out -> {
                    talk.to(out);
                    whole.complete(true);
                });
                whole.complete(false);
            });

            asking.accept(server);

            assertThat(whole.get()).as("the whole answer was taken").isTrue();
        }
    }

    @Test
    void aLineThatIsNeverAnsweredDoesNotHoldUpLaterOnes() throws Exception {
        try (ServerSocket server = listen()) {
            assertThatThrownBy(() -> socketAt(server, 100).tables("show stat"))
                    .isInstanceOf(SocketTimeoutException.class);
            try (Socket _ = server.accept()) {
                Thread.startVirtualThread(() -> {
                    while (!server.isClosed()) {
                        answerAfterTheLine(server, "row\n\n");
                    }
                });

                assertThat(socketAt(server, 10_000).tables("show stat")).containsExactly(List.of("row"));
            }
        }
    }

    private static void answerAfterTheLine(ServerSocket server, String response) {
        try (Socket socket = server.accept()) {
            new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).readLine();
            socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException ended) {
            // The test has closed the server.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "HTTP/1.1 400 Bad Request\r\n\r\n", "\0\1\2\n\n\n\n", "Pid: x\n\n"})
    void garbageIsAnErrorThatQuotesIt(String garbage) throws Exception {
        try (ServerSocket server = listen()) {
            Thread.startVirtualThread(() -> answer(server, out -> out.write(garbage.getBytes(StandardCharsets.UTF_8))));
            RuntimeSocket socket = socketAt(server, 1_000);

            assertThatThrownBy(() -> ActualState.read(socket)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1\n# be_id\n2 pool", "1\n# be_id\n2 pool\n", "1\n# be_id\n2 pool\n\nPid: 7\n"})
    void anAnswerThatBreaksOffIsNotTakenForAllThereIs(String half) throws Exception {
        try (ServerSocket server = listen()) {
            Thread.startVirtualThread(() -> answer(server, out -> out.write(half.getBytes(StandardCharsets.UTF_8))));
            RuntimeSocket socket = socketAt(server, 1_000);
            String[] questions = half.contains("Pid")
                    ? new String[] {"show servers state", "show info"}
                    : new String[] {"show servers state"};

            assertThatThrownBy(() -> socket.ask(questions)).isInstanceOf(UnreadableReplyException.class);
        }
    }

    @Test
    void nothingIsLeftOpenHoweverItEnds() throws Exception {
        try (ServerSocket silent = listen()) {
            RuntimeSocket hanging = socketAt(silent, 5);
            RuntimeSocket absent = new RuntimeSocket("/nonexistent/haproxy.sock");
            fail(hanging);
            fail(absent);
            long before = descriptors();

            for (int i = 0; i < 20; i++) {
                fail(hanging);
                fail(absent);
            }

            // The sockets that the silent server never accepted are the kernel's, not ours.
            assertThat(descriptors()).isLessThan(before + 10);
        }
    }

    @Test
    void linesStayBelowWhatHaproxyTakes() {
        List<RuntimeApiCommand> many = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            many.add(new SetState(new ServerRef("pool", "node" + i + ".example.org:80"), Admin.MAINT));
        }

        List<List<RuntimeApiCommand>> lines = RuntimeSocket.pack(many, RuntimeSocket.MAX_LINE);

        assertThat(lines.stream().flatMap(List::stream)).containsExactlyElementsOf(many);
        assertThat(lines)
                .hasSizeBetween(2, 6)
                .allSatisfy(line -> assertThat(String.join(
                                ";", line.stream().map(RuntimeApiCommand::line).toList()))
                        .hasSizeLessThan(15_000));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/run/haproxy/admin.sock",
                "unix@/run/haproxy.sock",
                "127.0.0.1:9999",
                "ipv4@127.0.0.1:9999",
                "ipv6@[::1]:9999",
                "haproxy:9999"
            })
    void theSpellingsOfHaproxyAreUnderstood(String address) {
        assertThat(new RuntimeSocket(address)).hasToString(address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "admin.sock", "127.0.0.1", "host:99999", "host:0", "a b:1", "unix@"})
    void otherSpellingsAreRefused(String address) {
        assertThatThrownBy(() -> new RuntimeSocket(address)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a;b", "a b", "a\nb", "", "a/b"})
    void aNameThatCouldBeACommandIsRefused(String name) {
        assertThatThrownBy(() -> new ServerRef("pool", name)).isInstanceOf(IllegalArgumentException.class);
    }

    private interface Talk {
        void to(OutputStream out) throws IOException;
    }

    private static void answer(ServerSocket server, Talk talk) {
        try (Socket socket = server.accept()) {
            talk.to(socket.getOutputStream());
        } catch (IOException closedByTheOther) {
            // What is being tested.
        }
    }

    private static void fail(RuntimeSocket socket) {
        assertThatThrownBy(() -> socket.ask("show info")).isInstanceOf(IOException.class);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static RuntimeSocket socketAt(ServerSocket server, long deadlineMillis) {
        return new RuntimeSocket("127.0.0.1:" + server.getLocalPort(), Duration.ofMillis(deadlineMillis));
    }

    private static long descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        }
    }
}
