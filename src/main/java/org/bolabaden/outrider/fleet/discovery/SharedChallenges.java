package org.bolabaden.outrider.fleet.discovery;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.traefik.ChallengeRouters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Keeps the HTTP-01 relay and Traefik's routers to it, as long as Traefik lets other routers answer its challenges. */
final class SharedChallenges implements AutoCloseable {
    private final ChallengeRelay relay;
    private volatile Optional<String> fault = Optional.empty();

    SharedChallenges(Vertx vertx) {
        this.relay = new ChallengeRelay(vertx);
    }

    /**
     * Opens or closes the relay and writes or removes its routers, as the settings require.
     *
     * @param traefik the settings of this node's Traefik
     * @param own this node's offers
     * @param all the offers of all nodes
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
                                .flatMap(offers -> offers.plainEdge().stream())
                                .distinct()
                                .toList());
                boolean everywhere = HostName.isAddress(api.host())
                        && InetAddress.ofLiteral(api.host()).isAnyLocalAddress();
                ChallengeRouters.write(
                        settings.templates(),
                        traefik.sharedChallenges(),
                        new Endpoint(everywhere ? Endpoint.of(own.edge()).host() : api.host(), port),
                        traefik.oldRules(),
                        all.stream().allMatch(offers -> offers.mark().isPresent()));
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

    /** Returns why the relay or its routers could not be set up. */
    Optional<String> fault() {
        return fault;
    }

    @Override
    public void close() {
        relay.close();
    }
}
