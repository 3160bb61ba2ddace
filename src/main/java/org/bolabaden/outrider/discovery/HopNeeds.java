package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.AddressTerms;

/**
 * The conditions that must hold before another node may pass a route's requests on by headers. The PROXY hop meets all
 * known conditions.
 *
 * @param level how the route learns the visitor's address
 * @param allowed the ranges of its address lists; below {@link Level#ADDRESS} there is one list, which the first node
 *     applies too
 * @param repeated fingerprints of the entry point's middlewares that are not understood; the first node's entry point
 *     must have the same
 * @param door true if the owner has another entry point that serves the host differently, so that the way must be
 *     proven not to lead there
 * @param cause the part that is not understood, for the user; empty if there is none
 * @param certain true if strangers would certainly, and not just perhaps, pass the guard under a node's address
 * @param excused true if the route is passed on by headers anyway, because an earlier release did so
 */
public record HopNeeds(
        Level level,
        List<String> allowed,
        List<String> repeated,
        boolean door,
        String cause,
        boolean certain,
        boolean excused) {

    /** The needs of a route that gives the same answer to every address. */
    static final HopNeeds NONE = new HopNeeds(Level.NOTHING, List.of(), List.of(), false, "", false, false);

    public HopNeeds {
        allowed = List.copyOf(allowed);
        repeated = List.copyOf(repeated);
    }

    /** How a route depends on the visitor's address, from the least to the most strict. */
    public enum Level {
        /** The route ignores the address, or uses only a list that the first node can apply. */
        NOTHING,
        /**
         * The route reads the address from X-Forwarded-For. So the owner must trust the first node, and that node must
         * trust no more proxies than the owner does.
         */
        FORWARDED,
        /** The route looks at the connection's address, or is not understood. */
        ADDRESS,
        /**
         * A later release offers the route with something that this release does not know. No hop is known to be safe
         * for it.
         */
        UNKNOWN
    }

    /**
     * Returns the needs of a route from a release that did not report needs: nothing is known against the hop by
     * headers.
     */
    static HopNeeds unjudged(List<String> allowed) {
        return new HopNeeds(Level.NOTHING, allowed, List.of(), false, "", false, true);
    }

    static HopNeeds of(Level level, String cause, boolean certain) {
        return new HopNeeds(level, List.of(), List.of(), false, cause, certain, false);
    }

    /**
     * Returns the needs of an entry point's middleware that is not understood: the first node must have the same one.
     */
    static HopNeeds repeating(String fingerprint, String cause) {
        return new HopNeeds(Level.NOTHING, List.of(), List.of(fingerprint), false, cause, false, false);
    }

    /** Combines two sets of needs, keeping this one's address list. Only the causes of the stricter level are kept. */
    HopNeeds and(HopNeeds other) {
        int order = level.compareTo(other.level);
        String causes = Stream.of(order >= 0 ? cause : "", order <= 0 ? other.cause : "")
                .flatMap(text -> Stream.of(text.split("; ", -1)))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        return new HopNeeds(
                order >= 0 ? level : other.level,
                allowed,
                Stream.concat(repeated.stream(), other.repeated.stream())
                        .distinct()
                        .toList(),
                door || other.door,
                causes,
                certain || other.certain,
                false);
    }

    HopNeeds allowing(List<String> ranges) {
        return new HopNeeds(level, ranges, repeated, door, cause, certain, excused);
    }

    HopNeeds atDoor(boolean needed) {
        return new HopNeeds(level, allowed, repeated, needed, cause, certain, excused);
    }

    /**
     * Returns these conditions with the earlier {@code excused} flag, which keeps a route shared that an earlier
     * release shared. An upgrade thus takes no site down for a risk that is only suspected. The flag is dropped when
     * the risk is gone, is certain, or has a new cause.
     */
    HopNeeds after(HopNeeds before) {
        boolean suspected = (level != Level.NOTHING || !repeated.isEmpty()) && !certain;
        boolean same = before.cause.isEmpty() || before.cause.equals(cause);
        return new HopNeeds(level, allowed, repeated, door, cause, certain, before.excused && suspected && same);
    }

    /** Returns true if no node may pass the route on by headers. */
    boolean ownerOnly() {
        return level == Level.UNKNOWN || (level == Level.ADDRESS && !excused);
    }

    AddressTerms terms() {
        return new AddressTerms(
                level == Level.ADDRESS ? List.of() : allowed, ownerOnly(), level == Level.FORWARDED && !excused);
    }
}
