package org.bolabaden.outrider.features.outputs.traefik;

import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;

/**
 * Lowers a site's routers below the labels that Outrider has not seen, since any of these may have access control.
 * Their order among the known routers stays. Pure.
 *
 * <p>A new label is unseen until the next poll, or for as long as Outrider is stopped. So the routers always rank below
 * the shortest rule for the host. While the API is unread, they rank below a label's own priority too, and the site
 * has no per-node name.
 */
final class UnseenLabelPriorities {
    private static final int BELOW_ALL = -1_000_000;

    private final boolean unread;
    private final int lowest;
    private final int redirect;

    /** What Outrider can know of the labels, and how far its routers can give way. */
    enum Sight {
        READ,
        UNREAD,
        /** Unread, with a copy of the built-in template that leaves negative priorities out. */
        UNREAD_AND_POSITIVE
    }

    /** What services.yaml says about a site's access control. */
    enum Access {
        UNSAID,
        /** It has an IP allowlist, or middlewares that may keep clients out and are not known to be a login. */
        RESTRICTED,
        AUTHENTICATED,
        OPEN
    }

    UnseenLabelPriorities(Sight sight, UserTraefikConfiguration userConfig) {
        // The wildcard hosts have to stay above a catch-all that is meant to come last, and all names above those.
        boolean aboveCatchAll = userConfig.routers().stream()
                .anyMatch(router ->
                        router.rule().takesUnnamedHosts() && router.priority() <= RouterCoexistencePlanner.LAST);
        unread = sight != Sight.READ;
        lowest = sight == Sight.UNREAD && !aboveCatchAll ? BELOW_ALL : RouterCoexistenceRules.OF_PATTERNS + 1;
        redirect = userConfig.entryPoints().lowestRedirect();
    }

    /**
     * Returns the plan with its final priorities.
     *
     * @param length the length of the rule for the service's names
     * @param known the priorities of the user's routers that may take requests for its hosts
     */
    OfService lower(Service service, Access access, OfService planned, int length, IntStream known) {
        int rank = planned.priority() == 0 ? length : planned.priority();
        int priority = target(service, access, rank).stream()
                .map(target -> IntStream.concat(known, IntStream.of(redirect))
                        .filter(other -> other < rank)
                        .map(other -> other == -1 ? 1 : other + 1)
                        .reduce(target, Math::max))
                .map(lowered -> Math.min(lowered, rank))
                .findFirst()
                .orElse(
                        unread && planned.priority() == 0 && access == Access.AUTHENTICATED
                                ? length + 1
                                : planned.priority());
        return planned.ranked(priority, lowest - 1, !unread || access == Access.OPEN || access == Access.AUTHENTICATED);
    }

    /** A site's own authentication gives way to no unseen label, because that one may be open. */
    private OptionalInt target(Service service, Access access, int rank) {
        if (access == Access.AUTHENTICATED || rank == RouterCoexistenceRules.ABOVE_LABELS) {
            return OptionalInt.empty();
        }
        if (unread && access != Access.OPEN) {
            return OptionalInt.of(lowest);
        }
        if (access == Access.RESTRICTED || !service.site().reach().paths().isEmpty()) {
            return OptionalInt.empty();
        }
        // The router for static files stands one higher.
        int gap = service.cache().isPresent() ? 2 : 1;
        return service.hosts().stream()
                .filter(host -> !host.isWild())
                .mapToInt(host -> ("Host(`" + host.text() + "`)").length() - gap)
                .min();
    }
}
