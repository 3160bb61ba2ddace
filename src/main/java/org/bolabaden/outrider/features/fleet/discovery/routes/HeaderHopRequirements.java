package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;

/**
 * The conditions under which another node may forward a route's requests by the hop by headers, on which the owner sees
 * that node's address in place of the client's. The PROXY hop meets all known conditions.
 *
 * @param level how the route learns the client's address
 * @param allowed the ranges of its address lists; below {@link Level#ADDRESS} there is one list, which the forwarding
 *     node applies too
 * @param repeated fingerprints of the entry point's middlewares that Outrider does not understand; the forwarding
 *     node's entry point must have the same
 * @param cause the part of Traefik's configuration that causes these conditions, for the user; empty if there is none
 * @param certain true if strangers would certainly, and not just perhaps, pass the access control under a node's
 *     address
 */
public record HeaderHopRequirements(
        Level level, List<String> allowed, List<String> repeated, String cause, boolean certain) {

    /** No conditions for the hop: the route answers alike whatever the client's address is. */
    public static final HeaderHopRequirements NONE =
            new HeaderHopRequirements(Level.NOTHING, List.of(), List.of(), "", false);

    public HeaderHopRequirements {
        allowed = List.copyOf(allowed);
        repeated = List.copyOf(repeated);
    }

    /** How a route depends on the client's address, from the least to the most strict. */
    public enum Level {
        /** The route ignores the client's address, or has only an address list that the forwarding node can apply. */
        NOTHING,
        /**
         * The route reads the address from X-Forwarded-For, which the owner believes only from a node's address.
         */
        FORWARDED,
        /**
         * The route uses the connection's source address, or has a part that Outrider does not understand and that may
         * use it.
         */
        ADDRESS,
        /**
         * The route's owner runs a later release, and reports a condition that this one does not know. No hop is known
         * to be safe for the route.
         */
        UNKNOWN
    }

    public static HeaderHopRequirements of(Level level, String cause, boolean certain) {
        return new HeaderHopRequirements(level, List.of(), List.of(), cause, certain);
    }

    /**
     * Returns the condition that the forwarding node's entry point has the same middleware as the owner's. It is for
     * middlewares that Outrider does not understand.
     */
    public static HeaderHopRequirements repeating(String fingerprint, String cause) {
        return new HeaderHopRequirements(Level.NOTHING, List.of(), List.of(fingerprint), cause, false);
    }

    /**
     * Combines two sets of hop conditions. The result has this one's address list, and the stricter level with
     * its causes.
     */
    public HeaderHopRequirements and(HeaderHopRequirements other) {
        int order = level.compareTo(other.level);
        String causes = Stream.of(order >= 0 ? cause : "", order <= 0 ? other.cause : "")
                .flatMap(text -> Stream.of(text.split("; ", -1)))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        return new HeaderHopRequirements(
                order >= 0 ? level : other.level,
                allowed,
                Stream.concat(repeated.stream(), other.repeated.stream())
                        .distinct()
                        .toList(),
                causes,
                certain || other.certain);
    }

    public HeaderHopRequirements allowing(List<String> ranges) {
        return new HeaderHopRequirements(level, ranges, repeated, cause, certain);
    }

    /** Returns true if no node may pass the route on by headers. */
    public boolean ownerOnly() {
        return level == Level.UNKNOWN || level == Level.ADDRESS;
    }

    public ClientIpRequirements clientIp() {
        return new ClientIpRequirements(
                level == Level.ADDRESS ? List.of() : allowed, ownerOnly(), level == Level.FORWARDED);
    }
}
