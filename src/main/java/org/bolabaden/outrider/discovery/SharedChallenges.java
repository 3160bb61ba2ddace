package org.bolabaden.outrider.discovery;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.traefik.ChallengeRouters;

/** Keeps the relay for HTTP-01 and Traefik's routers to it for as long as that Traefik lets others answer its challenges. */
final class SharedChallenges implements AutoCloseable {
    private final ChallengeRelay relay;
    private volatile Optional<String> fault = Optional.empty();

    SharedChallenges(Vertx vertx) {
        this.relay = new ChallengeRelay(vertx);
    }

    /**
     * Compares, and changes what differs.
     *
     * @param traefik how this node's is set
     * @param own what this node tells the others
     * @param all what all nodes tell
     */
    void keep(NodeSettings settings, EdgeSettings traefik, NodeOffers own, Collection<NodeOffers> all) {
        try {
            if (traefik.sharedChallenges().isEmpty() || own.plainEdge().isEmpty()) {
                ChallengeRouters.remove(settings.templates());
                relay.close();
            } else {
                Endpoint api = settings.api().listen();
                int port = relay.open(
                        api,
                        all.stream()
                                .flatMap(word -> word.plainEdge().stream())
                                .distinct()
                                .toList());
                boolean everywhere = HostName.isAddress(api.host())
                        && InetAddress.ofLiteral(api.host()).isAnyLocalAddress();
                ChallengeRouters.write(
                        settings.templates(),
                        traefik.sharedChallenges(),
                        new Endpoint(everywhere ? Endpoint.of(own.edge()).host() : api.host(), port),
                        traefik.oldRules());
            }
            fault = Optional.empty();
        } catch (IOException failed) {
            fault = Optional.of(
                    "this node answers no HTTP-01 challenge of the others: " + failed.getMessage()
                            + "; expected that Outrider may write into Traefik's directory, and listen at the address of api.listen");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Why that did not work. */
    Optional<String> fault() {
        return fault;
    }

    @Override
    public void close() {
        relay.close();
    }
}
