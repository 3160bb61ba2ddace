package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;

/**
 * A router of the user's, as the planner sees it and remembers it.
 *
 * @param name with its provider, {@code app@docker}
 * @param text its rule as written
 * @param rule its rule, parsed or guessed
 * @param middlewares full names of those that its requests may pass, except those that Outrider's routers pass too
 * @param ownTls true if it has TLS options, which Traefik drops when a second router for the host has others
 * @param priority the router with the higher one takes a request
 * @param present false if the router is remembered but gone
 * @param overlap whether a catch-all listens where Outrider's routers serve
 */
public record UserDefinedRouter(
        String name,
        String text,
        Rule rule,
        List<String> middlewares,
        boolean ownTls,
        int priority,
        boolean present,
        Overlap overlap) {
    /**
     * The prefix of a placeholder in {@code middlewares} for a Traefik configuration key that Outrider does not know.
     * Like an undefined middleware, the placeholder counts as access control.
     */
    static final String UNKNOWN_KEY = "?key ";

    // The prefix of a TCP router's name, and of the placeholder in {@code middlewares} that describes its access
    // control.
    private static final String TCP = "?tcp ";

    // The prefix of the name and of the middleware of a router that only a probe has shown.
    private static final String PROBED = "?probed ";

    /** At how many of the entry points of Outrider's routers a router competes with them. */
    public enum Overlap {
        NONE,
        /** At some of them, or it depends on settings that only Traefik's API shows. */
        SOME,
        ALL
    }

    public UserDefinedRouter {
        middlewares = List.copyOf(middlewares);
    }

    /**
     * A router that is present.
     *
     * @param priority 0 stands for the length of the rule, as in Traefik
     */
    public static UserDefinedRouter of(
            String name, String text, List<String> middlewares, boolean ownTls, int priority) {
        return new UserDefinedRouter(
                name,
                text,
                Rule.readOrGuess(text),
                middlewares,
                ownTls,
                priority == 0 ? text.length() : priority,
                true,
                Overlap.ALL);
    }

    /**
     * A TCP router that is present and protects its hosts.
     *
     * @param hosts an HTTP rule for these hosts
     * @param accessControl describes what keeps clients out
     */
    static UserDefinedRouter ofTcp(String name, String hosts, String accessControl) {
        return of(TCP + name, hosts, List.of(TCP + accessControl), false, 0);
    }

    /** The router that has refused a probe for that host. Nothing else is known of it. */
    static UserDefinedRouter probed(String host) {
        return of(PROBED + host, "Host(`" + host + "`)", List.of(PROBED + "login"), false, 0);
    }

    boolean isProbed() {
        return name.startsWith(PROBED);
    }

    /** Describes the access control if this is a TCP router. */
    Optional<String> tcpAccessControl() {
        return middlewares.stream()
                .filter(name -> name.startsWith(TCP))
                .map(name -> name.substring(TCP.length()))
                .findFirst();
    }

    boolean takesEveryHost() {
        return rule.reachOfAnyHost() != RuleHostCoverage.NOTHING;
    }

    /** Returns true if the router takes all requests for all hosts. */
    boolean isCatchAll() {
        return rule.reachOfAnyHost() == RuleHostCoverage.ALL;
    }

    /**
     * Returns true if this is the user's router for hosts that no other router takes: it takes all hosts at any
     * priority, or a pattern's hosts at the lowest priority.
     */
    boolean takesWhatIsLeft() {
        return !isGuessed() && CatchAllRouterDetector.isOne(rule, priority <= RouterCoexistencePlanner.LAST);
    }

    /** Returns true if the router stands for a part of a file that could not be read. */
    boolean isGuessed() {
        return middlewares.contains(FileConfigParser.UNSEEN);
    }

    /** Returns the unknown keys in the elements that this router's requests pass, each with the name of its element. */
    List<String> unknownKeys() {
        return middlewares.stream()
                .filter(name -> name.startsWith(UNKNOWN_KEY))
                .map(name -> name.substring(UNKNOWN_KEY.length()))
                .toList();
    }

    /** Returns the router's name as messages show it. */
    String shown() {
        if (isProbed()) {
            return "your router that asks for a login at " + name.substring(PROBED.length());
        }
        return name.startsWith(TCP)
                ? "your TCP router '" + name.substring(TCP.length()) + "'"
                : "your router '" + name + "'";
    }

    /** Returns a copy of the router that is marked as gone. */
    UserDefinedRouter away() {
        return new UserDefinedRouter(name, text, rule, middlewares, ownTls, priority, false, overlap);
    }

    UserDefinedRouter with(Overlap known) {
        return new UserDefinedRouter(name, text, rule, middlewares, ownTls, priority, present, known);
    }

    /** Returns true if the router has no priority or 0. */
    boolean isRankedByLength() {
        return priority == text.length();
    }
}
