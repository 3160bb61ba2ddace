package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Sharing;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Source;

/**
 * Closes the copies that lack a part of the access control which a copy on another node has. Pure, and equal on all
 * nodes that have the same routes.
 *
 * <p>The stricter copy need not serve for that: it may be newer, unhealthy, drained, refused or stopped, and its node
 * may be dead. Otherwise each of its outages would open the site. {@link CopyComparison} says which copy is stricter.
 *
 * @param waits tells whether Docker still has the stopped container of a claim
 * @param service gives the Traefik service that a claim leads to on its node
 */
public record StricterCopyRule(
        HostNameOwnershipRules rules, Predicate<RouteClaim> waits, Function<RouteClaim, Optional<String>> service) {

    /** Returns the refusal of each claim that is closed. */
    public Map<RouteClaim, RejectedHostNameClaim> closedAmong(List<RouteClaim> claims) {
        List<RouteClaim> shared = claims.stream()
                .filter(claim -> claim.hasHost() && claim.sharing() != Sharing.LOCAL_ONLY)
                .toList();
        Map<RouteClaim, RejectedHostNameClaim> closed = new HashMap<>();
        List<HostPattern> patterns = protectedPatterns();
        for (List<RouteClaim> ofHost :
                shared.stream().collect(Collectors.groupingBy(RouteClaim::host)).values()) {
            ofHost.forEach(claim -> refusal(claim, ofHost)
                    .or(() -> belowPattern(claim, patterns))
                    .ifPresent(refusal -> closed.put(claim, refusal)));
        }
        List<RejectedHostNameClaim> running = closed.values().stream()
                .filter(refusal -> refusal.claim().runs() && refusal.claim().source() != Source.OUTRIDER)
                .sorted(Comparator.comparing(refusal -> refusal.claim().id()))
                .toList();
        for (RejectedHostNameClaim refusal : running) {
            shared.stream()
                    .filter(claim -> claim.node().equals(refusal.claim().node())
                            && claim.requester().equals(refusal.claim().requester()))
                    .forEach(claim -> closed.putIfAbsent(claim, RejectedHostNameClaim.ofClosedRouter(claim, refusal)));
        }
        closed.replaceAll((claim, refusal) ->
                rules.isWrittenAndMayBeProtected(claim.host().text()) ? refusal.atWrittenHost() : refusal);
        return closed;
    }

    private List<HostPattern> protectedPatterns() {
        return rules.registry().services().values().stream()
                .filter(listed -> listed.site().isProtected()
                        && listed.site().reach().paths().isEmpty())
                .flatMap(listed -> listed.hosts().stream())
                .filter(HostPattern::isWild)
                .toList();
    }

    /** A label outranks a pattern of services.yaml, so it needs access control of its own, or its {@code nodes} there. */
    private Optional<RejectedHostNameClaim> belowPattern(RouteClaim claim, List<HostPattern> patterns) {
        return patterns.stream()
                .filter(pattern -> !claim.isProtected()
                        && !claim.isPassthrough()
                        && pattern.takes(claim.host().text()))
                .findFirst()
                .filter(_ -> !isListed(claim)
                        && rules.whyNot(claim.host().text(), claim.node()).isEmpty())
                .map(pattern -> RejectedHostNameClaim.belowProtectedPattern(claim, pattern));
    }

    /** Of several stricter copies it names one that is not closed itself, since that one gets the clients. */
    private Optional<RejectedHostNameClaim> refusal(RouteClaim claim, List<RouteClaim> ofHost) {
        List<RejectedHostNameClaim> all = refusals(claim, ofHost).toList();
        return all.stream()
                .filter(refusal -> refusal.holder()
                        .filter(holder -> holder.runs()
                                && refusals(holder, ofHost).findAny().isEmpty())
                        .isPresent())
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    private Stream<RejectedHostNameClaim> refusals(RouteClaim claim, List<RouteClaim> ofHost) {
        return ofHost.stream()
                .filter(other -> other.isProtected() && !other.node().equals(claim.node()))
                .sorted(Comparator.comparing((RouteClaim other) -> !other.runs())
                        .thenComparing(RouteClaim.OLDEST_FIRST))
                .flatMap(strict -> copyOf(claim, strict, ofHost)
                        .filter(copy -> holds(strict, CopyComparison.haveOneName(claim, copy), claim, ofHost))
                        .map(copy -> RejectedHostNameClaim.lessProtected(claim, strict, copy, rules.nodes()))
                        .stream());
    }

    /**
     * Returns the claim on the node of {@code strict} whose less protected copy this claim is. That is {@code strict}
     * itself, or another router of its container, if {@code strict} protects a path that this claim's node leaves open.
     */
    private Optional<RouteClaim> copyOf(RouteClaim claim, RouteClaim strict, List<RouteClaim> ofHost) {
        // All containers of a host with backends in services.yaml are copies, whatever their routers are called.
        boolean written = rules.isWrittenAndMayBeProtected(claim.host().text());
        if (new CopyComparison(claim, strict, written || isListed(claim)).closes()) {
            return Optional.of(strict);
        }
        boolean leavesPathOpen = claim.source() == Source.TRAEFIK
                && claim.requests().all()
                && !strict.requests().all()
                && claim.access().lacksPartOf(strict.access())
                && !strict.access().lacksPartOf(claim.access())
                && onNodeOf(claim, ofHost).noneMatch(strict::hasRuleOf);
        return onNodeOf(strict, ofHost)
                .filter(other -> leavesPathOpen && other.runs() == strict.runs())
                .filter(other -> (CopyComparison.haveOneName(claim, other)
                                || (written && other.requests().all()))
                        && service.apply(other).equals(service.apply(strict)))
                .findFirst();
    }

    /**
     * A container that starts after the stricter one has ended is its replacement. A copy with the same router is one
     * only if the stricter container was removed.
     */
    private boolean holds(RouteClaim strict, boolean sameRouter, RouteClaim claim, List<RouteClaim> ofHost) {
        String host = strict.host().text();
        boolean written = claim.source() == Source.TRAEFIK
                && strict.source() == Source.TRAEFIK
                && rules.isWrittenAndMayBeProtected(host);
        if (!written && rules.whyNot(host, strict.node()).isPresent()) {
            return false;
        }
        boolean exists = strict.runs() || waits.test(strict);
        if (!exists && onNodeOf(strict, ofHost).anyMatch(other -> succeeds(other, strict, claim))) {
            return false;
        }
        Optional<Instant> ended =
                strict.gone().or(() -> Optional.ofNullable(rules.nodes().dead().get(strict.node())));
        return (exists && sameRouter) || ended.filter(claim.since()::isAfter).isEmpty();
    }

    /** Returns true if that container has replaced a removed one on its node, so that its labels count instead. */
    private static boolean succeeds(RouteClaim other, RouteClaim removed, RouteClaim claim) {
        return other.runs()
                && (other.hasRuleOf(removed) || other.requests().all() || CopyComparison.haveOneName(other, claim))
                && (other.serves(EntryPointScheme.HTTPS) || !removed.serves(EntryPointScheme.HTTPS));
    }

    private boolean isListed(RouteClaim claim) {
        return !rules.registry().discovery().of(claim.host().text()).nodes().isEmpty();
    }

    private static Stream<RouteClaim> onNodeOf(RouteClaim claim, List<RouteClaim> ofHost) {
        return ofHost.stream().filter(other -> other.node().equals(claim.node()));
    }
}
