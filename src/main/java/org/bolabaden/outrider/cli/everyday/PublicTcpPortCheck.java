package org.bolabaden.outrider.cli.everyday;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.settings.TcpBindAddresses;
import org.bolabaden.outrider.health.replicas.LikelyRedisPoolDetector;

/** Warns if {@code haproxy.tcp_bind} makes the ports of all tcp services public, for {@code outrider lint}. */
final class PublicTcpPortCheck {
    private PublicTcpPortCheck() {}

    static List<String> lines(NodeSettings settings, Registry registry) {
        if (settings.templates().stream().noneMatch(template -> template.kind().equals("builtin:haproxy-tcp"))) {
            return List.of();
        }
        return cause(settings, registry)
                .map(
                        cause -> "haproxy.tcp_bind: " + cause
                                + ", so the port of every tcp service is public, including any database;"
                                + " expected only private addresses, as in 'haproxy: {tcp_bind: PRIVATE_ADDRESS}'. To open one port, use the label outrider.tcp.public, or 'public: true' in services.yaml")
                .stream()
                .toList();
    }

    private static Optional<String> cause(NodeSettings settings, Registry registry) {
        TcpBindAddresses bound = settings.haproxy().tcpBind();
        if (bound.equals(TcpBindAddresses.ALL)) {
            return expectsPrivatePorts(settings, registry) ? Optional.of("is not set") : Optional.empty();
        }
        return bound.addresses().stream()
                .filter(address -> address.isAnyLocalAddress() || PublicAddressClassifier.isPublic(address))
                .findFirst()
                .map(address -> address.isAnyLocalAddress()
                        ? "covers all addresses"
                        : "has the public address " + address.getHostAddress());
    }

    /**
     * A plain load balancer is meant to listen at all addresses. A node whose ports come from labels, that marks
     * some as public, or that has a Redis, is not.
     */
    private static boolean expectsPrivatePorts(NodeSettings settings, Registry registry) {
        return settings.discovery().flatMap(discovery -> discovery.docker()).isPresent()
                || registry.services().values().stream()
                        .anyMatch(service -> service.hasPublicPort() || LikelyRedisPoolDetector.mayBeRedis(service));
    }
}
