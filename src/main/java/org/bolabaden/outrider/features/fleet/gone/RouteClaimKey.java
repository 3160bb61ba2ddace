package org.bolabaden.outrider.features.fleet.gone;

import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The key by which a {@link RouteClaim} is stored and told when its container is gone.
 *
 * @param host a host name, or the name of a container with {@code outrider.tcp}
 * @param port the port of a passthrough name or of {@code outrider.tcp}; else 0
 * @param requester the router with its provider, or the {@link RouteClaim#id} of a label of Outrider's
 */
public record RouteClaimKey(Kind kind, String host, int port, String requester) {

    /** The kinds of label. */
    public enum Kind implements LowerCaseEnum {
        ROUTE,
        PASSED,
        OWN_LABEL
    }

    public static RouteClaimKey of(RouteClaim claim) {
        String name = claim.requester().name();
        String host = claim.hasHost() ? claim.host().text() : name;
        return claim.source() == RouteClaim.Source.OUTRIDER
                ? new RouteClaimKey(Kind.OWN_LABEL, host, claim.port(), claim.id())
                : new RouteClaimKey(claim.isPassthrough() ? Kind.PASSED : Kind.ROUTE, host, claim.port(), name);
    }

    /** Returns the {@link RouteClaim#id} of its claim. */
    public String id() {
        return switch (kind) {
            case ROUTE -> host + " " + requester;
            case PASSED -> passthroughName().toString();
            case OWN_LABEL -> requester;
        };
    }

    PassthroughName passthroughName() {
        return new PassthroughName(host, port);
    }

    /** Returns false for a container with {@code outrider.tcp}, which has a port and no host name. */
    public boolean hasHost() {
        return kind != Kind.OWN_LABEL || port == 0;
    }

    /** Returns true if a container's label asks for the name, and not a file of Traefik. */
    public boolean isOfDocker() {
        return kind == Kind.OWN_LABEL || requester.endsWith("@" + LabelConfigParser.PROVIDER);
    }
}
