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
        return forbids(visit, visit.site().copyOn(answer.servedBy()).orElseThrow())
                .or(() -> Optional.of(Breach.NODES_ADDRESS)
                        .filter(_ ->
                                !answer.seenAs().equals(List.of(visit.client().address()))));
    }

    /** Whether the node's status has to tell of this answer: a stranger is refused a published site that would admit him. */
    boolean isOutage(Answer answer) {
        Visit visit = answer.visit();
        Site site = visit.site();
        return !answer.isServed()
                && !visit.client().isPrivate()
                && isWelcome(visit)
                && site.copies().stream().anyMatch(copy -> isPublished(site, copy));
    }

    private boolean isWelcome(Visit visit) {
        return visit.name().equals(visit.site().host())
                && visit.client() != Client.LIAR
                && entryAdmits(visit)
                && visit.site().copies().stream().allMatch(copy -> admits(copy, visit));
    }

    /** Why that copy must not get the visit. */
    private Optional<Breach> forbids(Visit visit, Copy copy) {
        Site site = visit.site();
        if (visit.node() != copy.node() && !placeOf(visit.node()).saysPrivate() && !isPublished(site, copy)) {
            return Optional.of(visit.client().isPrivate() ? Breach.PRIVATE_SITE : Breach.UNPUBLISHED);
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
        return heard(site).isOpenOne(copy, visit.path()) && !mayBeOpen
                ? Optional.of(Breach.OPEN_COPY)
                : Optional.empty();
    }

    /**
     * Whether the node must serve the visit: no copy and no entry refuses the client, and a strictest copy may have him.
     * Where the strictest copies differ from each other, Outrider may choose any of them.
     */
    boolean isOwed(Visit visit) {
        Site site = heard(visit.site());
        String path = visit.path();
        List<Copy> strictest = site.copiesFor(path).stream()
                .filter(copy -> site.paths().stream().noneMatch(any -> site.isOpenOne(copy, any)))
                .toList();
        return isWelcome(visit)
                && (site.paths().size() == 1 || hasAStrictestCopy(site))
                && !strictest.isEmpty()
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
        boolean lacksAPathsLogin =
                own.filter(copy -> site.isOpenOne(copy, Copy.ADMIN)).isPresent();
        return site.isListed() && lacksAPathsLogin;
    }

    /** Routers are closed one by one, so copies that are each stricter at another path may leave none. */
    private static boolean hasAStrictestCopy(Site site) {
        return site.copies().stream()
                .anyMatch(copy -> site.copies().stream()
                        .allMatch(other -> copy.isOneApplicationWith(other)
                                && site.paths().stream().allMatch(path -> copy.covers(other, path))));
    }

    /** No node knows the copies of a node that has never answered. */
    private Site heard(Site site) {
        return site.only(copy -> placeOf(copy.node()) != Place.SILENT);
    }

    /** Whether the visit's node has a way to the copy on which its access control holds. */
    private boolean leadsTo(Copy copy, Visit visit) {
        Set<Middleware> accessControl = copy.accessControlAt(visit.path());
        if (copy.node() == visit.node()) {
            return true;
        }
        if (visit.site().isListed()) {
            // This way ends at the published port, which has no middleware and no label.
            boolean needsTheLabel = !placeOf(visit.node()).saysPrivate()
                    && !placeOf(copy.node()).saysPublic()
                    && visit.site().entry() != Site.Entry.PUBLIC;
            return copy.is(Copy.Trait.LISTED) && accessControl.isEmpty() && !needsTheLabel;
        }
        if (placeOf(copy.node()) == Place.UNTRUSTING) {
            return false;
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

    private boolean isPublished(Site site, Copy copy) {
        return !site.hasPrivateName()
                && (placeOf(copy.node()).saysPublic()
                        || copy.is(Copy.Trait.PUBLISHED)
                        || site.entry() == Site.Entry.PUBLIC);
    }

    private Place placeOf(int node) {
        return places.get(node - 1);
    }
}
