package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Extracts and validates the conditions that TCP rules have besides the server name. These texts go into every node's
 * Traefik. Pure.
 */
final class TcpRuleExtraMatchers {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9`()&|! ./:_-]{1,10000}");
    private static final Set<String> MATCHERS = Set.of("clientip", "alpn");

    private TcpRuleExtraMatchers() {}

    /**
     * Returns the condition under which one of these routers takes a connection for that host; empty text if the name
     * is enough.
     */
    static String of(List<Router> routers, String host) {
        List<String> each = routers.stream()
                .flatMap(router -> router.rule().stream())
                .map(rule -> rule.restrictedTo(host) instanceof Rule.All all
                        ? all.parts().getLast().text()
                        : "")
                .distinct()
                .sorted()
                .toList();
        if (each.contains("")) {
            return "";
        }
        return each.size() == 1 ? each.getFirst() : each.stream().collect(Collectors.joining(") || (", "(", ")"));
    }

    /**
     * Returns true if the condition is valid in a Traefik TCP rule, and cannot make the rule match other server names.
     */
    static boolean canBe(String condition) {
        return condition.isEmpty()
                || (PLAIN.matcher(condition).matches()
                        && Rule.fault(condition, Protocol.TCP).isEmpty()
                        && Rule.asWritten(condition).matchers().allMatch(matcher -> MATCHERS.contains(matcher.name())));
    }

    static boolean isHost(String host) {
        return HostName.isValid(host) && host.matches("[a-z0-9][a-z0-9._-]*");
    }
}
