package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.EntryPoints;
import org.bolabaden.outrider.traefik.TraefikLists;

/**
 * Settings of a node's Traefik that make no difference on one host, and do where requests pass two.
 *
 * @param readTimeout within which a visitor has to send his request; empty: he has all the time
 * @param trusted whose {@code X-Forwarded-*} it believes, as CIDR
 * @param sharedChallenges the entry points at which routers of ours may answer HTTP-01
 * @param ownChallenges those at which they may not
 * @param resolvers that labels name
 * @param limitsByAddress middlewares that count requests by the address which they come from
 * @param oldRules whether it reads rules as Traefik 2 did
 */
record EdgeSettings(
        Optional<Duration> readTimeout,
        List<String> trusted,
        List<String> sharedChallenges,
        List<String> ownChallenges,
        List<String> resolvers,
        List<String> limitsByAddress,
        boolean oldRules) {
    private static final List<String> EVERYBODY = List.of("0.0.0.0/0", "::/0");

    /** Reads them of the entry point at which the other nodes ask. */
    static EdgeSettings read(TraefikLists.Lists lists, EntryPoints names) {
        JsonNode edge =
                named(lists.entryPoints(), names.secure().or(names::plain).orElse(""));
        JsonNode forwarded = edge.path("forwardedHeaders");
        return new EdgeSettings(
                duration(edge.at("/transport/respondingTimeouts/readTimeout").asText()),
                forwarded.path("insecure").asBoolean() ? EVERYBODY : texts(forwarded.path("trustedIPs")),
                texts(named(lists.routers(), "acme-http-bypass@internal").path("entryPoints")),
                texts(named(lists.routers(), "acme-http@internal").path("entryPoints")),
                lists.routers().stream()
                        .map(router -> router.at("/tls/certResolver").asText())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .toList(),
                lists.middlewares().stream()
                        .filter(EdgeSettings::limitsByAddress)
                        .map(one -> one.path("name").asText())
                        .sorted()
                        .toList(),
                lists.oldRules().orElse(false));
    }

    private static boolean limitsByAddress(JsonNode middleware) {
        JsonNode source = middleware.at("/rateLimit/sourceCriterion");
        return middleware.has("rateLimit")
                && middleware.has("usedBy")
                && middleware.path("name").asText().indexOf(':') < 0
                && !source.has("requestHeaderName")
                && !source.has("requestHost")
                && source.path("ipStrategy").isEmpty();
    }

    private static JsonNode named(List<JsonNode> list, String name) {
        return list.stream()
                .filter(one -> one.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    /** As Go writes a second and more: {@code 1m0s}. */
    private static Optional<Duration> duration(String text) {
        return Optional.of(text)
                .filter(time -> time.matches("([0-9]{1,7}h)?([0-9]{1,2}m)?[0-9]{1,2}(\\.[0-9]{1,9})?s"))
                .map(time -> Duration.parse("PT" + time))
                .filter(Duration::isPositive);
    }
}
