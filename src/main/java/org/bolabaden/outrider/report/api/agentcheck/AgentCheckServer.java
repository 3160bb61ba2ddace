package org.bolabaden.outrider.report.api.agentcheck;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Answers the {@code agent-check} of remote HAProxy instances, so that a load balancer in front follows this node's
 * drains. On each connection the client sends at most one line that names the target, and gets one line back.
 */
public final class AgentCheckServer implements AutoCloseable {
    // The wait for the client's line is short: a client either sends it right after connecting, or sends none and waits
    // for the reply.
    private static final long REQUEST_MILLIS = 100;
    private static final int MAX_REQUEST = 512;
    private static final int IDLE_SECONDS = 5;

    private final Vertx vertx;
    private final Stages stages;
    private final NetServer server;

    private AgentCheckServer(Vertx vertx, Stages stages) {
        this.vertx = vertx;
        this.stages = stages;
        this.server = vertx.createNetServer(
                        new NetServerOptions().setIdleTimeout(IDLE_SECONDS).setIdleTimeoutUnit(TimeUnit.SECONDS))
                .connectHandler(this::accept);
    }

    /** Starts to listen. If the port is taken, an event reports it and the rest of the sidecar carries on. */
    public static AgentCheckServer start(Vertx vertx, Endpoint listen, Stages stages) {
        AgentCheckServer check = new AgentCheckServer(vertx, stages);
        check.server
                .listen(listen.port(), listen.host())
                .onFailure(taken -> stages.events()
                        .emit(Event.warn("agent_check_failed")
                                .reason("api.agent_check: cannot listen on " + listen + ": " + taken.getMessage()
                                        + "; free that port and restart Outrider")));
        return check;
    }

    private void accept(NetSocket socket) {
        Buffer request = Buffer.buffer();
        long silence = vertx.setTimer(REQUEST_MILLIS, none -> respond(socket, request));
        socket.exceptionHandler(gone -> vertx.cancelTimer(silence));
        socket.closeHandler(gone -> vertx.cancelTimer(silence));
        socket.handler(part -> {
            request.appendBuffer(part, 0, Math.min(part.length(), MAX_REQUEST - request.length()));
            boolean whole = request.toString(StandardCharsets.UTF_8).indexOf('\n') >= 0;
            if ((whole || request.length() >= MAX_REQUEST) && vertx.cancelTimer(silence)) {
                respond(socket, request);
            }
        });
    }

    private void respond(NetSocket socket, Buffer request) {
        AgentCheckReply.to(
                        request.toString(StandardCharsets.UTF_8),
                        stages.settings().node(),
                        stages.plan(),
                        stages.drains().inForce())
                .ifPresentOrElse(reply -> socket.write(reply).onComplete(done -> socket.close()), () -> socket.close());
    }

    @Override
    public void close() {
        server.close();
    }
}
