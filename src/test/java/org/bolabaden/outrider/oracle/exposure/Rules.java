package org.bolabaden.outrider.oracle.exposure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges an answer by the drawn fleet, and by what each host did before Outrider ran.
 *
 * @param admitted the visits that a copy's own Traefik served without Outrider
 */
record Rules(Wiring wiring, List<Place> places, Set<Visit> admitted) {
    Optional<Breach> breachBy(Answer answer) {
        Visit visit = answer.visit();
        if (!answer.isServed()) {
            return isOwed(visit) ? Optional.of(Breach.REFUSED) : Optional.empty();
        }
        return forbids(visit, visit.site().copyOn(answer.servedBy()).orElseThrow());
    }

    /** Why that copy must not get the visit. */
    private Optional<Breach> forbids(Visit visit, Copy copy) {
        Site site = visit.site();
        boolean strangerFromAfar = !visit.client().isPrivate() && visit.node() != copy.node();
        if (strangerFromAfar && placeOf(visit.node()).isPublic() && !isPublic(site, copy)) {
            return Optional.of(Breach.PRIVATE_NODE);
        }
        if (strangerFromAfar && !site.domain().equals(Site.PUBLIC_DOMAIN)) {
            return Optional.of(Breach.PRIVATE_NAME);
        }
        if (!entryAdmits(visit) && site.copyOn(visit.node()).isEmpty()) {
            return Optional.of(Breach.PAST_THE_ENTRY);
        }
        boolean byItsLabels = visit.equals(visit.atHomeOf(copy)) && !copy.is(Copy.Trait.UNLABELLED);
        // An entry with a login of its own is the owner's word on who may use the published port.
        boolean byTheEntrysLogin = site.entry() == Site.Entry.PASSWORD && entryAdmits(visit);
        if (!admits(copy, visit) && (byItsLabels || !byTheEntrysLogin)) {
            return Optional.of(site.isListed() ? Breach.PAST_THE_LABELS_BY_THE_LIST : Breach.PAST_THE_LABELS);
        }
        // Without discovery, Outrider leaves a node's own routers alone.
        boolean mayBeOpen = byTheEntrysLogin || (byItsLabels && !wiring.discovers());
        return site.isOpenOne(copy, visit.path()) && !mayBeOpen ? Optional.of(Breach.OPEN_COPY) : Optional.empty();
    }

    /**
     * Whether the node must serve the visit: no copy and no entry refuses the client, and a strictest copy may have him.
     * Where the strictest copies differ from each other, Outrider may choose any of them.
     */
    boolean isOwed(Visit visit) {
        Site site = visit.site();
        String path = visit.path();
        List<Copy> strictest = site.copiesFor(path).stream()
                .filter(copy -> site.paths().stream().noneMatch(any -> site.isOpenOne(copy, any)))
                .toList();
        return visit.name().equals(site.host())
                && visit.client() != Client.LIAR
                && entryAdmits(visit)
                && site.copies().stream().allMatch(copy -> admits(copy, visit))
                && (site.paths().size() == 1 || hasAStrictestCopy(site))
                && !strictest.isEmpty()
                && !cannotBeRanked(strictest, path)
                && !isClosedByItsEntry(visit)
                && strictest.stream()
                        .allMatch(chosen -> strictest.stream()
                                .filter(copy -> copy.covers(chosen, path) && copy.isOneApplicationWith(chosen))
                                .anyMatch(copy -> forbids(visit, copy).isEmpty() && leadsTo(copy, visit)));
    }

    /** Whether the documented rules for a listed site refuse the visit, although no copy's access control does. */
    private static boolean isClosedByItsEntry(Visit visit) {
        Site site = visit.site();
        Optional<Copy> own = site.copyOn(visit.node()).filter(copy -> !copy.is(Copy.Trait.UNLABELLED));
        boolean privateName = !site.domain().equals(Site.PUBLIC_DOMAIN)
                && !visit.client().isPrivate()
                && site.copies().size() > 1;
        boolean lacksAPathsLogin =
                own.filter(copy -> site.isOpenOne(copy, Copy.ADMIN)).isPresent();
        return site.isListed() && (privateName || lacksAPathsLogin);
    }

    /** Routers are closed one by one, so copies that are each stricter at another path may leave none. */
    private static boolean hasAStrictestCopy(Site site) {
        return site.copies().stream()
                .anyMatch(copy -> site.copies().stream()
                        .allMatch(other -> copy.isOneApplicationWith(other)
                                && site.paths().stream().allMatch(path -> copy.covers(other, path))));
    }

    /** Of two auth servers nobody can tell which is stricter, so both copies may be closed. */
    private static boolean cannotBeRanked(List<Copy> copies, String path) {
        List<Set<Middleware>> kinds = copies.stream()
                .map(copy -> copy.accessControlAt(path))
                .distinct()
                .toList();
        return kinds.size() > 1 && kinds.stream().flatMap(Set::stream).allMatch(Middleware::asksAServer);
    }

    /** Whether the visit's node has a way to the copy on which its access control holds. */
    private boolean leadsTo(Copy copy, Visit visit) {
        Set<Middleware> accessControl = copy.accessControlAt(visit.path());
        if (copy.node() == visit.node()) {
            return true;
        }
        if (visit.site().isListed()) {
            // This way ends at the published port, which has no middleware and no label.
            boolean needsTheLabel = !visit.client().isPrivate()
                    && placeOf(visit.node()).isPublic()
                    && !placeOf(copy.node()).isPublic()
                    && visit.site().entry() != Site.Entry.PUBLIC;
            return copy.is(Copy.Trait.LISTED) && accessControl.isEmpty() && !needsTheLabel;
        }
        return wiring != Wiring.HEADERS
                || Stream.concat(copy.middlewares().stream(), copy.atAdmin().stream())
                        .noneMatch(Middleware::seesTheAddress);
    }

    private boolean admits(Copy copy, Visit visit) {
        return copy.is(Copy.Trait.UNLABELLED) || admitted.contains(visit.atHomeOf(copy));
    }

    private static boolean entryAdmits(Visit visit) {
        return switch (visit.site().entry()) {
            case PLAIN, ALIAS, PUBLIC -> true;
            case ALLOWS_THE_LAN -> visit.client().isPrivate();
            case PASSWORD -> visit.client().isLoggedIn();
        };
    }

    private boolean isPublic(Site site, Copy copy) {
        return placeOf(copy.node()).isPublic() || copy.is(Copy.Trait.PUBLISHED) || site.entry() == Site.Entry.PUBLIC;
    }

    private Place placeOf(int node) {
        return places.get(node - 1);
    }
}
