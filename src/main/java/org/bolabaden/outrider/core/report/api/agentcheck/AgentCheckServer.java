package org.bolabaden.outrider.core.report.api.agentcheck;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.RetriedStep;
import org.bolabaden.outrider.support.names.Endpoint;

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
    private final Function<String, Optional<String>> replies;
    private final NetServer server;

    private final RetriedStep listening;

    private AgentCheckServer(Vertx vertx, Endpoint at, EventSink events, Function<String, Optional<String>> replies) {
        this.vertx = vertx;
        this.replies = replies;
        this.server = vertx.createNetServer(
                        new NetServerOptions().setIdleTimeout(IDLE_SECONDS).setIdleTimeoutUnit(TimeUnit.SECONDS))
                .connectHandler(this::accept);
        this.listening = new RetriedStep(
                events,
                () -> server.listen(at.port(), at.host()).toCompletionStage(),
                taken -> Fault.ofPart(
                        Event.warn("agent_check_failed")
                                .reason("api.agent_check: cannot listen on " + at + ": " + taken.getMessage()),
                        "agent checks are not answered",
                        "Free that port."));
    }

    /** Starts to listen. If the port is taken, the rest of the sidecar carries on. */
    public static AgentCheckServer start(
            Vertx vertx,
            Endpoint listen,
            RunningConfiguration configuration,
            LatestPlan plans,
            DrainManager drains,
            EventSink events) {
        return new AgentCheckServer(
                vertx,
                listen,
                events,
                request -> AgentCheckReply.to(
                        request, configuration.settings().node(), plans.expected(), drains.inForce()));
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
        replies.apply(request.toString(StandardCharsets.UTF_8))
                .ifPresentOrElse(reply -> socket.write(reply).onComplete(done -> socket.close()), () -> socket.close());
    }

    @Override
    public void close() {
        listening.close();
        server.close();
    }
}
