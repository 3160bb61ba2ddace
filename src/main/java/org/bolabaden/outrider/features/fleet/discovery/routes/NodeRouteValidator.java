package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/** Validates routes, whose texts go into the proxies' files of every node. Pure. */
public final class NodeRouteValidator {
    // Any script, but nothing that could end a line, or that YAML cannot hold.
    private static final Pattern PRINTABLE = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Cn}\\p{Zl}\\p{Zp}]{1,10000}");
    private static final Pattern PATH = Pattern.compile("/[\\x21-\\x7e]{0,1000}");
    // Priorities are limited to half the int range, so that neither the priorities derived from them nor Traefik's own
    // overflow.
    private static final int HIGHEST_PRIORITY = Integer.MAX_VALUE / 2 + 1;

    private NodeRouteValidator() {}

    /**
     * Returns true if the route's values are safe to write into a proxy's configuration, and its rule matches no other
     * host.
     */
    public static boolean canBe(NodeRoute route) {
        return route.host().isFull()
                && isRule(route.rule(), route.host())
                && (!route.host().isPattern()
                        || HostPatterns.example(Rule.asWritten(route.rule()), route.host())
                                .isPresent())
                && isName(route.router())
                && route.path().stream().allMatch(NodeRouteValidator::isPath)
                && route.variants().values().stream().allMatch(NodeRouteValidator::canBe);
    }

    private static boolean canBe(OwnerRouter router) {
        return isPriority(router.priority())
                && isPriority(router.highest())
                && (router.tlsOptions().isEmpty() || isName(router.tlsOptions()))
                && router.requirements().allowed().stream()
                        .allMatch(range -> AddressRange.parse(range).isPresent());
    }

    public static boolean canBe(NodeRoutes.UnsharedRouter router) {
        return HostName.isValid(router.host().text())
                && isPriority(router.priority())
                && (router.rule().isEmpty() || isRule(router.rule(), router.host()));
    }

    /** Returns true if Traefik accepts the rule, and the rule takes no other host's requests. */
    public static boolean isRule(String rule, ClaimedHost host) {
        return isName(rule)
                && Rule.fault(rule, Protocol.HTTP).isEmpty()
                && HostPatterns.isRestricted(Rule.asWritten(rule), host);
    }

    public static boolean isPath(String text) {
        return PATH.matcher(text).matches();
    }

    public static boolean isName(String text) {
        return PRINTABLE.matcher(text).matches();
    }

    /** Returns true if the text is a host name with a domain. */
    public static boolean isFullName(String host) {
        ClaimedHost claimed = new ClaimedHost(host);
        return claimed.isFull() && !claimed.isPattern();
    }

    private static boolean isPriority(int priority) {
        return Math.abs((long) priority) <= HIGHEST_PRIORITY;
    }
}
