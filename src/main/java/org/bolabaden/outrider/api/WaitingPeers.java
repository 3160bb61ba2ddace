package org.bolabaden.outrider.api;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.bolabaden.outrider.discovery.DiscoveryStage;
import org.bolabaden.outrider.discovery.NodeOffers;
import org.bolabaden.outrider.peers.NodeReport;
import org.bolabaden.outrider.peers.PeerExchange;
import org.bolabaden.outrider.stages.Stages;
import org.jspecify.annotations.Nullable;

/**
 * Peers that want to hear at once when this node offers something else. Their questions wait here before it is their turn to be
 * answered ({@link AnswerQueue}), so that they hold neither a thread nor anybody else's place.
 */
@ApplicationScoped
class WaitingPeers {
    /** The longest pause that a peer may make between two questions ({@code peers.interval}). */
    private static final long LONGEST_MILLIS = 60_000;

    private static final Pattern MILLIS = Pattern.compile("[0-9]{1,9}");

    private final Vertx vertx;
    private final DiscoveryStage discovery;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();

    private record Waiting(Context loop, Runnable next) {}

    WaitingPeers(Vertx vertx, Stages stages) {
        this.vertx = vertx;
        this.discovery = stages.discovery();
        discovery.onNews(() -> waiting.forEach(this::goOn));
    }

    /** Goes on with a question: at once, unless it may wait and its asker knows what this node offers. On its event loop. */
    void await(HttpServerRequest request, Runnable next) {
        long millis = patience(request);
        if (millis == 0) {
            next.run();
            return;
        }
        Waiting one = new Waiting(vertx.getOrCreateContext(), next);
        waiting.add(one);
        // After it is among them: news that come right now are told to it.
        if (knows(
                request.getHeader("If-None-Match"),
                discovery.own(),
                discovery.vouching().routes())) {
            vertx.setTimer(millis, over -> goOn(one));
        } else {
            goOn(one);
        }
    }

    private void goOn(Waiting one) {
        if (waiting.remove(one)) {
            one.loop().runOnContext(now -> one.next().run());
        }
    }

    private static long patience(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(PeerExchange.WAIT))
                .filter(wanted -> request.path().equals(PeersResource.LOCAL)
                        && MILLIS.matcher(wanted).matches())
                .map(wanted -> Math.min(Long.parseLong(wanted), LONGEST_MILLIS))
                .orElse(0L);
    }

    /** The tag of an answer that has those offers and vouches for those routes, whatever else it says. */
    static String tag(String content, NodeReport view) {
        return '"' + content + end(view.offers(), view.vouched());
    }

    private static boolean knows(@Nullable String tag, Optional<NodeOffers> offers, Set<String> vouched) {
        return tag != null && tag.endsWith(end(offers, vouched));
    }

    private static String end(Optional<NodeOffers> offers, Set<String> vouched) {
        return "-" + Integer.toHexString(31 * offers.hashCode() + vouched.hashCode()) + '"';
    }
}
