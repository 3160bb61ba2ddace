package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The client's side of a call to {@link GrpcEcho}. It receives messages, and then the status with the trailer, all as
 * text.
 */
public final class GrpcCall {
    private final ClientCall<String, String> call;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    GrpcCall(ClientCall<String, String> call) {
        this.call = call;
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(String message) {
                        received.add(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        String description = status.getDescription() == null ? "" : ": " + status.getDescription();
                        received.add(status.getCode() + description + " for " + trailers.get(GrpcEcho.SEEN));
                    }
                },
                new Metadata());
    }

    public GrpcCall send(String... messages) {
        List.of(messages).forEach(call::sendMessage);
        return this;
    }

    /** Says that no message follows. */
    public GrpcCall finish() {
        call.halfClose();
        return this;
    }

    public void cancel() {
        call.cancel("the client gives up", null);
    }

    /** Waits for a message or the status. The client reads nothing before it is asked to. */
    public String next() throws InterruptedException {
        call.request(1);
        return Objects.requireNonNullElse(received.poll(30, TimeUnit.SECONDS), "nothing within 30 s");
    }

    /** Like {@link #next()}, and repeats that message meanwhile. */
    public String nextWhileSending(String message) throws InterruptedException {
        call.request(1);
        await().until(() -> !send(message).received.isEmpty());
        return next();
    }

    public List<String> next(int count) throws InterruptedException {
        List<String> all = new ArrayList<>();
        while (all.size() < count) {
            all.add(next());
        }
        return all;
    }
}
