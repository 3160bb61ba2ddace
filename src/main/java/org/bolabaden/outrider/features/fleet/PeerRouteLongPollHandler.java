package org.bolabaden.outrider.features.fleet;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.report.api.RequestHold;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.peers.PeerReportCollector;
import org.bolabaden.outrider.features.fleet.reports.PendingLongPolls;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.jspecify.annotations.Nullable;

/**
 * Holds the long polls of peers that want to learn at once when this node's routes change. The requests wait
 * here before they enter the {@code GetRequestConcurrencyLimit}, so that they hold neither a thread nor another
 * client's turn.
 */
@ApplicationScoped
class PeerRouteLongPollHandler implements RequestHold {
    /**
     * The longest wait, which equals the longest interval that a peer may have between polls ({@code peers.interval}).
     */
    private static final long MAX_MILLIS = 60_000;

    private static final Pattern MILLIS = Pattern.compile("[0-9]{1,9}");

    private final RoutesReportedHealthyToPeers healthyRoutes;
    private final Vertx vertx;
    private final CurrentRouting currentRouting;
    private final PendingLongPolls waiting;

    // Hashing a thousand routes for each poll would cost more than answering it.
    private final MemoizedResult<String> ownEnd = new MemoizedResult<>();

    PeerRouteLongPollHandler(
            PendingLongPolls waiting,
            RoutesReportedHealthyToPeers healthyRoutes,
            Vertx vertx,
            CurrentRouting currentRouting) {
        this.healthyRoutes = healthyRoutes;
        this.vertx = vertx;
        this.currentRouting = currentRouting;
        this.waiting = waiting;
    }

    /**
     * Continues a request at once, unless it is a long poll from a peer that already knows this node's routes. Call it
     * on the request's event loop.
     */
    @Override
    public void await(HttpServerRequest request, Runnable next) {
        long millis = timeout(request);
        if (millis == 0) {
            next.run();
            return;
        }
        Context loop = vertx.getOrCreateContext();
        Runnable resume = () -> loop.runOnContext(_ -> next.run());
        waiting.add(resume);
        // Compare only after the request is registered, so that a change at this very moment is not missed.
        if (knows(request.getHeader("If-None-Match"), currentRouting.own(), healthyRoutes.routes())) {
            vertx.setTimer(millis, over -> waiting.release(resume));
        } else {
            waiting.release(resume);
        }
    }

    private static long timeout(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(PeerReportCollector.WAIT))
                .filter(header -> request.path().equals(NodeReportJson.PATH)
                        && MILLIS.matcher(header).matches())
                .map(header -> Math.min(Long.parseLong(header), MAX_MILLIS))
                .orElse(0L);
    }

    /**
     * Returns the ETag of this node's report to its peers. It ends in a hash of the routes and of which are
     * healthy, so that a long poll can tell whether the peer already knows both.
     */
    static String tag(String content, NodeReport report) {
        return '"' + content + end(report.routes(), report.healthyRoutes());
    }

    private boolean knows(@Nullable String tag, Optional<NodeRoutes> routes, RouteHealthReport healthyRoutes) {
        return tag != null && tag.endsWith(ownEnd.of(List.of(routes, healthyRoutes), () -> end(routes, healthyRoutes)));
    }

    private static String end(Optional<NodeRoutes> routes, RouteHealthReport healthyRoutes) {
        return "-" + Integer.toHexString(31 * routes.hashCode() + healthyRoutes.hashCode()) + '"';
    }
}
