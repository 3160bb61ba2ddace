package org.bolabaden.outrider.support.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is asked answers in turn, or is hung up on. */
@Tag("slow")
class RedisConnectionTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final List<String> heard = Collections.synchronizedList(new ArrayList<>());
    private final List<String> ends = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    /** Answers the client's greeting, and says this to the first request. */
    private static ServerSocket saying(String words) throws IOException {
        return answering("+PONG\r\n", words);
    }

    /** Says the next of these whenever it hears something, and then waits for the other end to hang up. */
    private static ServerSocket answering(String... turns) throws IOException {
        return answering(InetAddress.getLoopbackAddress(), turns);
    }

    private static ServerSocket answering(InetAddress at, String... turns) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, at);
        Thread.ofVirtual().start(() -> {
            try (Socket one = server.accept()) {
                for (String words : turns) {
                    if (one.getInputStream().read(new byte[1_024]) > 0) {
                        one.getOutputStream().write(words.getBytes(StandardCharsets.ISO_8859_1));
                    }
                }
                one.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
            } catch (IOException gone) {
                // It was hung up on.
            }
        });
        return server;
    }

    /** Answers each command with its own words. */
    private static ServerSocket echoing() throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try (Socket one = server.accept()) {
                one.getInputStream().transferTo(one.getOutputStream());
            } catch (IOException gone) {
                // It was hung up on.
            }
        });
        return server;
    }

    private <T> T on(Supplier<Future<T>> work) throws Exception {
        CompletableFuture<T> done = new CompletableFuture<>();
        loop.runOnContext(begin -> work.get().onSuccess(done::complete).onFailure(done::completeExceptionally));
        try {
            return done.get(20, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    private RedisConnection open(ServerSocket server) throws Exception {
        SocketAddress there = SocketAddress.inetSocketAddress(
                server.getLocalPort(), server.getInetAddress().getHostAddress());
        return on(() -> RedisConnection.open(vertx, there, new NetClientOptions(), 10_000)
                .onSuccess(connection -> connection.listen(
                        message -> heard.add(String.join(" ", message)), end -> ends.add(end.getMessage()))));
    }

    @Test
    void repliesComeInTheOrderOfTheCommands() throws Exception {
        try (ServerSocket server = saying("+one\r\n-ERR two\r\n")) {
            RedisConnection connection = open(server);
            List<Future<Reply>> responses = new CopyOnWriteArrayList<>();
            on(() -> {
                responses.add(connection.ask("PING"));
                responses.add(connection.ask("ROLE"));
                return responses.getFirst();
            });

            await().until(() -> responses.getLast().isComplete());
            assertThat(responses.getFirst().result()).isEqualTo(new Reply.Text("one"));
            assertThat(responses.getLast().cause())
                    .isInstanceOf(RedisErrorReplyException.class)
                    .hasMessage("ERR two");
            assertThat(ends).isEmpty();
        }
    }

    @Test
    void eachCommandIsSentAsAskedAlsoAfterARepeatedOne() throws Exception {
        try (ServerSocket server = echoing()) {
            RedisConnection connection = open(server);

            for (String command : List.of("ROLE", "ROLE", "INFO", "INFO a", "INFO a", "INFO b", "ROLE")) {
                String[] words = command.split(" ", -1);

                assertThat(String.join(" ", on(() -> connection.ask(words)).words()))
                        .isEqualToIgnoringCase(command);
            }
        }
    }

    @Test
    void anErrorThatRepeatsTheLoginIsNotRepeated() throws Exception {
        try (ServerSocket server = saying("-ERR AUTH hunter2 called without any password configured\r\n")) {
            RedisConnection connection = open(server);

            assertThatThrownBy(() -> on(() -> connection.ask("AUTH", "hunter2")))
                    .isInstanceOf(RedisErrorReplyException.class)
                    .hasMessage("ERR");
        }
    }

    @Test
    void messagesAreHeardBetweenAnswers() throws Exception {
        String message = "*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$5\r\nhello\r\n";
        try (ServerSocket server = saying("*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n" + message)) {
            RedisConnection connection = open(server);

            assertThat(on(() -> connection.ask("SUBSCRIBE", "c")).words()).containsExactly("subscribe", "c", "1");
            await().until(() -> heard.equals(List.of("message c hello")));
        }
    }

    @Test
    void aMessageIsNotTakenForTheAnswerToAPingThatIsUnderWay() throws Exception {
        String message = "*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$1\r\n%d\r\n";
        try (ServerSocket server = answering(
                "+PONG\r\n",
                "*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n",
                message.formatted(1) + message.formatted(2) + "*2\r\n$4\r\npong\r\n$0\r\n\r\n")) {
            RedisConnection connection = open(server);
            on(() -> connection.ask("SUBSCRIBE", "c"));

            assertThat(on(() -> connection.ask("PING")).words()).containsExactly("pong", "");
            assertThat(heard).containsExactly("message c 1", "message c 2");
            assertThat(ends).isEmpty();
        }
    }

    @Test
    void aServerIsReachedAtAnIpv6Address() throws Exception {
        InetAddress loopback = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this machine has no IPv6");
        try (ServerSocket server = answering(loopback, "+PONG\r\n", "+OK\r\n")) {
            RedisConnection connection = open(server);

            assertThat(on(() -> connection.ask("PING")).text()).isEqualTo("OK");
        }
    }

    @Test
    void aRefusedSubscriptionFails() throws Exception {
        try (ServerSocket server = saying("-NOPERM no access to this channel\r\n")) {
            RedisConnection connection = open(server);

            assertThatThrownBy(() -> on(() -> connection.ask("SUBSCRIBE", "c")))
                    .isInstanceOf(RedisErrorReplyException.class)
                    .hasMessage("NOPERM no access to this channel");
        }
    }

    @Test
    void missingValuesAndNestedListsBecomeValues() throws Exception {
        try (ServerSocket server = saying("*4\r\n$6\r\nmaster\r\n:42\r\n$-1\r\n*2\r\n*0\r\n-ERR inside\r\n")) {
            RedisConnection connection = open(server);

            assertThat(on(() -> connection.ask("ROLE")))
                    .isEqualTo(new Reply.Several(List.of(
                            new Reply.Text("master"),
                            new Reply.Text("42"),
                            new Reply.Text(""),
                            new Reply.Several(
                                    List.of(new Reply.Several(List.of()), new Reply.Refusal("ERR inside"))))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*2147483647\r\n", "*1\r\n*2147483647\r\n", "$500000000\r\n"})
    void anAnnouncedSizeNeverReachesTheClientsParser(String response) throws Exception {
        try (ServerSocket atOnce = answering(response);
                ServerSocket later = saying(response)) {
            RedisConnection connection = open(later);

            assertThatThrownBy(() -> open(atOnce)).hasMessage("its answer exceeds Outrider's size limit");
            assertThatThrownBy(() -> on(() -> connection.ask("ROLE")))
                    .hasMessage("its answer exceeds Outrider's size limit");
        }
    }

    @Test
    void whoSaysWhatNobodyAskedForIsHungUpOnOnce() throws Exception {
        try (ServerSocket server = saying("+PONG\r\n+more\r\n+and more\r\n")) {
            RedisConnection connection = open(server);
            on(() -> connection.ask("PING"));

            await().until(() -> ends.equals(List.of("it sends a reply without a request")));
            assertThatThrownBy(() -> on(() -> connection.ask("PING"))).hasMessage("the connection was closed");
        }
    }

    @Test
    void whoPublishesWithoutEndIsHungUpOn() throws Exception {
        String message = "*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$5\r\nhello\r\n";
        try (ServerSocket server = saying("*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n" + message.repeat(100_000))) {
            RedisConnection connection = open(server);
            on(() -> connection.ask("SUBSCRIBE", "c"));

            await().untilAsserted(() ->
                    assertThat(ends).as("after %d messages", heard.size()).hasSize(1));
            assertThat(ends.getFirst()).contains("messages a second");
        }
    }

    @Test
    void whatWasAskedFailsWithWhatEndedTheConnection() throws Exception {
        try (ServerSocket server = saying("220 mail.example ESMTP\r\n")) {
            RedisConnection connection = open(server);

            assertThatThrownBy(() -> on(() -> connection.ask("PING")))
                    .isInstanceOf(RedisProtocolException.class)
                    .hasMessageNotContaining("mail.example");
        }
    }
}
