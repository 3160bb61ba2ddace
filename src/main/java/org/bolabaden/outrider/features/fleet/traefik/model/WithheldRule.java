package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The rule that Traefik gets for a router of a refused container, and the way back to the container's own. Pure.
 *
 * <p>It takes no request for the refused hosts, and carries the container's rule in a matcher that no client meets. So
 * Traefik's API still shows what the container asks for, with all of Traefik's defaults.
 */
public final class WithheldRule {
    /** The key by which a router's definition says that Traefik has such a rule for it. */
    static final String KEY = "withheld";

    private static final String MARK = "refused:";
    private static final Pattern CARRIED = Pattern.compile("\\(`" + MARK + "((?:\\p{XDigit}{2})++)`\\)$");

    private WithheldRule() {}

    /**
     * Returns the rule that takes only the requests for the kept hosts.
     *
     * @param kept is ignored for a rule that is not in the syntax of Traefik 3
     */
    public static String of(Protocol protocol, String router, String rule, List<ClaimedHost> kept) {
        boolean http = protocol == Protocol.HTTP;
        Rule carrier = Rule.Matcher.of(
                http ? "method" : "alpn",
                List.of(MARK + HexFormat.of().formatHex(rule.getBytes(StandardCharsets.UTF_8))));
        List<Rule> left = kept.stream()
                .filter(_ -> Rule.fault(rule, protocol).isEmpty())
                .flatMap(host -> restricted(protocol, Rule.readOrGuess(rule), host).stream())
                .toList();
        if (!left.isEmpty()) {
            Rule taken = left.size() == 1 ? left.getFirst() : new Rule.Any(left);
            return new Rule.All(List.of(taken, new Rule.Not(carrier))).text();
        }
        // The routers of one host would have to agree on their TLS options.
        String placeholder =
                HostToRegexpRewriter.placeholder(Integer.toHexString(Objects.hash(router, rule)) + "-refused");
        return new Rule.All(List.of(Rule.Matcher.of(http ? "host" : "hostsni", List.of(placeholder)), carrier)).text();
    }

    private static Optional<Rule> restricted(Protocol protocol, Rule rule, ClaimedHost host) {
        return protocol == Protocol.HTTP
                ? HostPatterns.restricted(rule, host)
                : Optional.of(new Rule.All(List.of(Rule.Matcher.of("hostsni", List.of(host.text())), rule)));
    }

    /** Returns a router of Traefik's API with the rule of its container. */
    static JsonNode restored(JsonNode router) {
        String rule = router.path("rule").asText();
        if (!rule.contains(MARK)) {
            return router;
        }
        Matcher carried = CARRIED.matcher(rule);
        return carried.find() && router.deepCopy() instanceof ObjectNode copy
                ? copy.put("rule", new String(HexFormat.of().parseHex(carried.group(1)), StandardCharsets.UTF_8))
                        .put(KEY, true)
                : router;
    }
}
