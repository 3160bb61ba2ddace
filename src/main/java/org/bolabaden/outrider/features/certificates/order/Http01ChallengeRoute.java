package org.bolabaden.outrider.features.certificates.order;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.features.fleet.traefik.AcmeHttp01ChallengeRouters;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.RouterWriter;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Maintains the route from this node's proxy to the {@link Http01ChallengeServer}. HAProxy's part of the route is in
 * its output. Only one thread may use it.
 */
final class Http01ChallengeRoute implements AutoCloseable {
    private final Http01ChallengeServer server;
    private final RouterWriter writer;
    private final Faults faults;
    private volatile List<Path> routed = List.of();

    Http01ChallengeRoute(Vertx vertx, RouterWriter writer, EventSink events) {
        this.writer = writer;
        this.server = new Http01ChallengeServer(vertx);
        this.faults = new Faults(events);
    }

    /**
     * Brings the listener and Traefik's routers in line with the open challenges.
     *
     * @param validating whether a node has asked to go round the middlewares of the HTTP entry point now
     */
    void keep(
            Configuration running,
            AcmeChallengeReachability reachability,
            SortedMap<String, String> thumbprintsByName,
            boolean validating)
            throws InterruptedException {
        NodeSettings settings = running.settings();
        Optional<Endpoint> at = CertificateSettings.challengeListener(settings);
        List<Path> outputs = OutriderOwnedRouterFile.outputs(settings.templates());
        server.answerFor(thumbprintsByName, reachability);
        try {
            if (at.isPresent()) {
                server.listen(at.get());
            } else {
                server.close();
            }
            if (at.isPresent() && !thumbprintsByName.isEmpty()) {
                routed = outputs;
                writer.keep(
                        outputs,
                        new AcmeHttp01ChallengeRouters(
                                reachability,
                                List.copyOf(thumbprintsByName.keySet()),
                                forTraefik(at.get(), running),
                                validating,
                                addresses(running.registry())));
            } else {
                writer.remove(outputs, OutriderOwnedRouterFile.ORDERS);
                routed = List.of();
            }
            faults.clear();
        } catch (IOException failed) {
            report("this node cannot answer HTTP-01: " + failed.getMessage() + "; let Outrider listen at "
                    + at.map(Endpoint::toString).orElse("its port") + " and write into Traefik's directory");
        }
    }

    private static List<String> addresses(Registry registry) {
        return registry.nodes().values().stream()
                .flatMap(node -> node.address().stream())
                .filter(HostName::isAddress)
                .toList();
    }

    private void report(String what) {
        faults.set(Fault.ofPart(
                Event.warn("certificate_challenges_unanswered").reason(what),
                "this node cannot answer the CA's challenges",
                "Free that port, or let Outrider write into Traefik's directory."));
    }

    /**
     * Returns the listener's address for Traefik. A Traefik in its own network reaches a wildcard listener at the
     * node's address, not on loopback.
     */
    private static Endpoint forTraefik(Endpoint listening, Configuration running) {
        if (HostName.literal(listening.host())
                .filter(InetAddress::isAnyLocalAddress)
                .isEmpty()) {
            return listening;
        }
        Registry registry = running.registry();
        String host = Optional.ofNullable(
                        registry.nodes().get(registry.nameOf(running.settings().node())))
                .flatMap(Node::address)
                .orElse("127.0.0.1");
        return new Endpoint(host, listening.port());
    }

    /** Removes Traefik's routers, which would lead to a closed port, and stops listening. */
    @Override
    public void close() {
        try {
            if (!routed.isEmpty()) {
                writer.remove(routed, OutriderOwnedRouterFile.ORDERS);
            }
        } catch (IOException failed) {
            report("the Traefik routers for ACME challenges could not be removed, and stay until"
                    + " Outrider runs again: " + failed.getMessage());
        }
        server.close();
    }
}
