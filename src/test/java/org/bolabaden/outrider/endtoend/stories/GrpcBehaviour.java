package org.bolabaden.outrider.endtoend.stories;

import static io.grpc.MethodDescriptor.MethodType.BIDI_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.CLIENT_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.SERVER_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.UNARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.GrpcCall;
import org.bolabaden.outrider.endtoend.rig.GrpcEcho;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a gRPC client may expect at any node. */
abstract class GrpcBehaviour {
    private static final String OK = "OK for " + Source.STRANGER.address();
    private static final String NOT_FOUND = "NOT_FOUND: no café for " + Source.STRANGER.address();

    private final String id = UUID.randomUUID().toString();
    private final GrpcEcho grpc;
    private final FleetNode node;

    GrpcBehaviour(GrpcEcho grpc, FleetNode node) {
        this.grpc = grpc;
        this.node = node;
    }

    @ParameterizedTest
    @CsvSource({"echo, 1", "echo, 1000000", "sized, 1", "sized, 1000000"})
    void aUnaryCallEndsWithItsTrailersWithOrWithoutAContentLength(String how, int size) throws Exception {
        GrpcCall call =
                grpc.call(node, UNARY).send(how + " " + "x".repeat(size)).finish();

        assertThat(call.next()).hasSize(size);
        assertThat(call.next()).isEqualTo(OK);
    }

    @Test
    void theServerStreamsSomeMessagesOrNone() throws Exception {
        assertThat(grpc.call(node, SERVER_STREAMING).send("spell abc").finish().next(4))
                .containsExactly("a", "b", "c", OK);
        assertThat(grpc.call(node, SERVER_STREAMING).send("spell ").finish().next())
                .isEqualTo(OK);
    }

    @Test
    void theClientStreams() throws Exception {
        GrpcCall call = grpc.call(node, CLIENT_STREAMING).send("collect a", "collect b", "collect c");

        assertThat(call.finish().next(2)).containsExactly("abc", OK);
    }

    @Test
    void eachMessageOfADialogueIsAnsweredBeforeTheNextIsSent() throws Exception {
        GrpcCall call = grpc.call(node, BIDI_STREAMING);

        for (String word : List.of("one", "two", "three", "four", "five")) {
            assertThat(call.send("echo " + word).next()).isEqualTo(word);
        }
        assertThat(call.finish().next()).isEqualTo(OK);
    }

    @Test
    void anErrorArrivesInPlaceOfTheResponse() throws Exception {
        assertThat(grpc.call(node, UNARY).send("fail no café").finish().next()).isEqualTo(NOT_FOUND);
    }

    @Test
    void anErrorEndsAStreamThatTheClientHasNotFinished() throws Exception {
        assertThat(grpc.call(node, BIDI_STREAMING).send("fail no café").next()).isEqualTo(NOT_FOUND);

        GrpcCall call = grpc.call(node, BIDI_STREAMING);
        assertThat(call.send("echo one").next()).isEqualTo("one");
        // Traefik 3.7.1 passes the status on only with the client's next message, also without a hop.
        assertThat(call.send("fail no café").nextWhileSending("collect more")).isEqualTo(NOT_FOUND);
    }

    @Test
    void aDeadlineReachesTheServerAndEndsTheCall() throws Exception {
        CallOptions soon = CallOptions.DEFAULT.withDeadlineAfter(3, TimeUnit.SECONDS);

        assertThat(grpc.call(node, UNARY, soon).send("hold " + id).finish().next())
                .startsWith("DEADLINE_EXCEEDED");
        awaitAtTheServer("holds " + id + " until its deadline");
        awaitAtTheServer("cancelled " + id);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aCancellationReachesASilentServer(boolean responseHasBegun, boolean requestHasEnded) throws Exception {
        GrpcCall call = grpc.call(node, BIDI_STREAMING);
        if (responseHasBegun) {
            assertThat(call.send("echo one").next()).isEqualTo("one");
        }
        call.send("hold " + id);
        if (requestHasEnded) {
            call.finish();
        }
        awaitAtTheServer("holds " + id);

        call.cancel();

        awaitAtTheServer("cancelled " + id);
    }

    private void awaitAtTheServer(String line) {
        await(line).until(() -> grpc.log().contains(line));
    }
}
