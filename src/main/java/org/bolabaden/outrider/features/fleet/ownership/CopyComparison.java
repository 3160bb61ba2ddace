package org.bolabaden.outrider.features.fleet.ownership;

import static org.bolabaden.outrider.core.config.routes.EntryPointScheme.HTTPS;

import java.util.Comparator;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Source;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * Compares a claim with a protected claim of another node to the same host. Pure.
 *
 * <p>HTTP routers are compared if they have the same name, or want the same requests at the same priority. Other routers
 * rank as in one Traefik, where a higher priority or a longer path is how users make an exception from a login.
 *
 * @param listed whether services.yaml lists nodes or backends for the host, so that priorities do not tell applications apart
 */
public record CopyComparison(RouteClaim claim, RouteClaim strict, boolean listed) {
    private static final int HTTPS_PORT = 443;

    /** Returns true if the claim must get no client, because it would let in some that the other keeps out. */
    boolean closes() {
        if (port(claim) != port(strict)) {
            return false;
        }
        return switch (claim.source()) {
            case TRAEFIK -> closesHttpRouter();
            case OUTRIDER -> strict.requests().all();
            case TCP_ROUTER -> !claim.isProtected() && strict.serves(HTTPS) && !isAboveTcpRouter();
            case CLIENT_CERTIFICATE -> false;
        };
    }

    /** Returns true if the claim serves only because it is the older one: each lacks a part of the other's access control. */
    public boolean isDecidedByAge() {
        return claim.source() == Source.TRAEFIK
                && strict.source() == Source.TRAEFIK
                && claim.host().equals(strict.host())
                && areRivals()
                && lacks(claim, strict)
                && prevails();
    }

    static boolean haveOneName(RouteClaim one, RouteClaim other) {
        return withoutProvider(one).equalsIgnoreCase(withoutProvider(other));
    }

    private static String withoutProvider(RouteClaim claim) {
        return claim.requester().name().replaceFirst("@[^@]*$", "");
    }

    private static int port(RouteClaim claim) {
        return claim.isPassthrough() ? claim.port() : HTTPS_PORT;
    }

    private boolean isAboveTcpRouter() {
        return strict.source() == Source.TCP_ROUTER
                && !haveOneName(claim, strict)
                && claim.requests().priorities().getOrDefault(HTTPS, 0)
                        > strict.requests().priorities().getOrDefault(HTTPS, 0);
    }

    private boolean closesHttpRouter() {
        return switch (strict.source()) {
            case TRAEFIK -> areRivals() && lacks(claim, strict) && !prevails();
            case CLIENT_CERTIFICATE -> claim.serves(HTTPS) || haveOneName(claim, strict);
            case TCP_ROUTER -> claim.serves(HTTPS) && !claim.isProtected();
            case OUTRIDER -> false;
        };
    }

    private boolean areRivals() {
        return haveOneName(claim, strict)
                || (claim.competesWith(strict)
                        && claim.serves(HTTPS) == strict.serves(HTTPS)
                        && (listed || claim.ranksLike(strict)));
    }

    private static boolean lacks(RouteClaim one, RouteClaim other) {
        return one.access().lacksPartOf(other.access()) || (usesClientIp(other) && !usesClientIp(one));
    }

    private static boolean usesClientIp(RouteClaim claim) {
        return claim.access().byAddress()
                && Rule.readOrGuess(claim.requests().rule()).usesClientIp();
    }

    /** Where each copy has something that the other lacks, the older one serves, unless plain HTTP bypasses it alone. */
    private boolean prevails() {
        return lacks(strict, claim)
                && Comparator.comparing((RouteClaim one) -> one.access().isBypassed())
                                .thenComparing(RouteClaim.OLDEST_FIRST)
                                .compare(claim, strict)
                        < 0;
    }
}
