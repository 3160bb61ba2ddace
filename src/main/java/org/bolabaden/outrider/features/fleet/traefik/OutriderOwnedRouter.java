package org.bolabaden.outrider.features.fleet.traefik;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * A router in one of Outrider's {@link OutriderOwnedRouterFile}s. It cannot be made with a name that a label could
 * have, or with a pattern that takes more hosts than it spells. It listens at Traefik's default entry points only if
 * its maker says so.
 */
final class OutriderOwnedRouter {
    private final Protocol protocol;
    private final String name;
    private final Map<String, Object> keys;

    private OutriderOwnedRouter(Protocol protocol, String name, Map<String, Object> keys) {
        this.protocol = protocol;
        this.name = name;
        this.keys = keys;
    }

    /**
     * The part of a router that does not depend on where it listens.
     *
     * @param name begins with a colon, which no label can have
     */
    record Route(Protocol protocol, String name, String rule, long priority, String service) {
        Route {
            OutriderOwnedRouterFile.requireOwnName(name);
            Rule.asWritten(rule)
                    .matchers()
                    .filter(matcher -> matcher.name().matches("host(sni)?regexp"))
                    .filter(matcher -> !matcher.argument().matches("\\^[^|]*\\$"))
                    .findFirst()
                    .ifPresent(loose -> {
                        throw new IllegalArgumentException(
                                name + " has a pattern that is not anchored: " + loose.text());
                    });
        }

        OutriderOwnedRouter at(List<String> entryPoints) {
            if (entryPoints.isEmpty()) {
                throw new IllegalArgumentException(name + " has no entry point, and would listen at all of them");
            }
            return atDefaultEntryPoints().with("entryPoints", List.copyOf(entryPoints));
        }

        /**
         * With TLS, such a router makes Traefik wait for the client's first byte at each of them, which silences a mail
         * server.
         */
        OutriderOwnedRouter atDefaultEntryPoints() {
            return new OutriderOwnedRouter(protocol, name, Map.of())
                    .with("rule", rule)
                    .with("priority", priority)
                    .with("service", service);
        }
    }

    static Route http(String name, String rule, long priority, String service) {
        return new Route(Protocol.HTTP, name, rule, priority, service);
    }

    static Route tcp(String name, String rule, long priority, String service) {
        return new Route(Protocol.TCP, name, rule, priority, service);
    }

    /**
     * Returns a rule for that host alone which does not name it. Unlike {@code Host}, it leaves the host's TLS options
     * and its TCP routers in force, and makes no resolver order a certificate. It needs {@link #inNewSyntax}.
     */
    static String hostByPattern(String host) {
        return HostToRegexpRewriter.pattern(host);
    }

    OutriderOwnedRouter withTls() {
        return with("tls", Map.of());
    }

    OutriderOwnedRouter passingTlsThrough() {
        return with("tls", Map.of("passthrough", true));
    }

    /**
     * Says that the rule is in the syntax of Traefik 3, if Traefik may read rules otherwise. Newer releases warn of
     * that key.
     */
    OutriderOwnedRouter inNewSyntax(boolean oldRules) {
        return oldRules ? with("ruleSyntax", "v3") : this;
    }

    /**
     * Returns the router with one more key. The value is a text, a number, a truth value, or a list or map of these.
     */
    OutriderOwnedRouter with(String key, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(keys);
        more.put(key, value);
        return new OutriderOwnedRouter(protocol, name, more);
    }

    ConfigElementKind kind() {
        return protocol == Protocol.TCP ? ConfigElementKind.TCP_ROUTER : ConfigElementKind.HTTP_ROUTER;
    }

    String name() {
        return name;
    }

    Map<String, Object> keys() {
        return keys;
    }
}
