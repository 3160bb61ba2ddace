package org.bolabaden.outrider.endtoend.rig;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.function.Consumer;

/** The server's side of a call to {@link GrpcEcho}. The first word of each message says what it does. */
final class GrpcScript extends ServerCall.Listener<String> {
    private static final int PREFIX_BYTES = 5;

    private final ServerCall<String, String> call;
    private final Consumer<String> log;
    private final Metadata headers = new Metadata();
    private final Metadata trailers = new Metadata();
    private final StringBuilder collected = new StringBuilder();
    private String held = "";
    private boolean responding;
    private boolean failed;

    GrpcScript(ServerCall<String, String> call, Metadata request, Consumer<String> log) {
        this.call = call;
        this.log = log;
        trailers.put(GrpcEcho.SEEN, String.valueOf(request.get(GrpcEcho.key("x-forwarded-for"))));
        call.request(1);
    }

    @Override
    public void onMessage(String message) {
        String[] words = message.split(" ", 2);
        switch (words[0]) {
            case "echo" -> send(words[1]);
            case "sized" -> {
                headers.put(GrpcEcho.key("content-length"), String.valueOf(PREFIX_BYTES + words[1].length()));
                send(words[1]);
            }
            case "spell" -> words[1].chars().mapToObj(Character::toString).forEach(this::send);
            case "collect" -> collected.append(words[1]);
            case "fail" -> {
                failed = true;
                call.close(Status.NOT_FOUND.withDescription(words[1]), trailers);
            }
            case "hold" -> {
                held = words[1];
                log.accept("holds " + held + (Context.current().getDeadline() == null ? "" : " until its deadline"));
                return;
            }
            default -> throw new IllegalArgumentException(words[0]);
        }
        call.request(1);
    }

    private void send(String message) {
        if (!responding) {
            responding = true;
            call.sendHeaders(headers);
        }
        call.sendMessage(message);
    }

    @Override
    public void onHalfClose() {
        if (!collected.isEmpty()) {
            send(collected.toString());
        }
        if (!failed && held.isEmpty()) {
            call.close(Status.OK, trailers);
        }
    }

    @Override
    public void onCancel() {
        log.accept("cancelled " + held);
    }
}
