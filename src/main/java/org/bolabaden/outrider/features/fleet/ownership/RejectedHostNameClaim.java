package org.bolabaden.outrider.features.fleet.ownership;

import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * A container's claim to a host name that was refused, so that other nodes send it no clients.
 *
 * @param holder the claim that gets them instead; empty: services.yaml or the host's name decides
 * @param reason the cause and the remedy, for the user
 */
public record RejectedHostNameClaim(RouteClaim claim, Kind kind, Optional<RouteClaim> holder, String reason) {
    /** The rule by which a claim is refused. */
    public enum Kind {
        /** services.yaml gives the host backends, or leaves it to each node. */
        WRITTEN,
        /** The container's node is not in the host's {@code nodes} list in services.yaml. */
        NOT_LISTED,
        /** The host has another node's name in it. */
        NODE_NAME,
        /** The claim's node is dead, and a living node has the host. */
        REPLACED,
        /** Another application had the host first. */
        CONTESTED,
        /** Another copy, or a pattern in services.yaml, has access control that this one lacks, so its own node closes it too. */
        GUARDED,
        /** As {@link #GUARDED}, at a host of services.yaml. No route leads its clients to the stricter copy. */
        WRITTEN_AND_GUARDED,
        /** The labels say {@code single}, and another node's container is the holder. */
        SECOND_COPY
    }

    /** Returns true if the claim's own node must keep its clients from the container too. */
    public boolean closesOwnNode() {
        return kind == Kind.SECOND_COPY || isLessProtected();
    }

    public boolean isLessProtected() {
        return kind == Kind.GUARDED || kind == Kind.WRITTEN_AND_GUARDED;
    }

    RejectedHostNameClaim atWrittenHost() {
        return new RejectedHostNameClaim(claim, Kind.WRITTEN_AND_GUARDED, holder, reason);
    }

    public static RejectedHostNameClaim of(RouteClaim claim, Kind kind, String reason) {
        return new RejectedHostNameClaim(claim, kind, Optional.empty(), reason);
    }

    /**
     * Closes a copy that lacks a part of the access control of {@code strict}.
     *
     * @param holder the claim on that node which gets the clients instead
     */
    static RejectedHostNameClaim lessProtected(
            RouteClaim claim, RouteClaim strict, RouteClaim holder, AbsentNodes nodes) {
        String state = strict.runs()
                ? nodes.isDead(strict.node()) ? ", although that node is dead" : ""
                : ", which counts until ten minutes after its removal";
        String has = switch (strict.source()) {
            case CLIENT_CERTIFICATE -> strict.node() + " (mTLS)";
            case TCP_ROUTER -> strict.node() + " (a TCP router with an IP allowlist or mTLS)";
            case TRAEFIK, OUTRIDER -> strict.description();
        };
        return new RejectedHostNameClaim(
                claim,
                Kind.GUARDED,
                Optional.of(holder),
                "the copy of " + claim.host() + " on " + claim.description() + " lacks the access control of that on "
                        + has + state + ": give both the same labels for it, and run 'docker compose up -d'");
    }

    static RejectedHostNameClaim belowProtectedPattern(RouteClaim claim, HostPattern pattern) {
        return of(
                claim,
                Kind.GUARDED,
                "the copy of " + claim.host() + " on " + claim.description() + " would bypass the access control that"
                        + " services.yaml gives " + pattern.text() + ": give it access control by its labels");
    }

    /** Closes a further host of a closed copy's router. */
    static RejectedHostNameClaim ofClosedRouter(RouteClaim claim, RejectedHostNameClaim closed) {
        return of(claim, Kind.GUARDED, claim.host() + " leads to a closed copy, since " + closed.reason());
    }

    /** Returns the remedy for a closed copy that is meant to let in more clients than the other. */
    public String howToKeepOpen() {
        return "To serve the copy on " + claim.node() + " as it is, "
                + (kind == Kind.WRITTEN_AND_GUARDED
                        ? "give " + claim.host() + " in services.yaml 'middlewares: []'"
                        : "write into services.yaml: " + owner(claim));
    }

    static RejectedHostNameClaim replaced(RouteClaim dead, RouteClaim heir) {
        return new RejectedHostNameClaim(
                dead,
                Kind.REPLACED,
                Optional.of(heir),
                dead.node() + " is dead, so " + heir.description() + " serves " + dead.host());
    }

    public static RejectedHostNameClaim contested(RouteClaim claim, RouteClaim holder, AbsentNodes nodes) {

        String remedy = nodes.isDead(holder.node())
                ? ". " + holder.node()
                        + " is dead, but a name with access control does not fail over to a container that already"
                        + " existed before that node died, since it may be a different application."
                        + " To hand it over, write into services.yaml: " + owner(claim)
                : ": give one of them another host name, or assign it to a node in services.yaml: " + owner(holder);
        return new RejectedHostNameClaim(
                claim,
                Kind.CONTESTED,
                Optional.of(holder),
                claim.description() + " claims " + claim.host() + " but runs a different application from "
                        + holder.description()
                        + ", which keeps the name" + remedy);
    }

    /** Refuses the part of a claim that is about plain HTTP. */
    static RejectedHostNameClaim contestedForPlainHttp(RouteClaim claim, RouteClaim holder) {
        return new RejectedHostNameClaim(
                claim.at(EntryPointScheme.HTTP),
                Kind.CONTESTED,
                Optional.of(holder),
                claim.node() + " has a router for plain HTTP at " + claim.host() + ", and so does "
                        + holder.description()
                        + ", which keeps the plain HTTP traffic. HTTPS is not affected. If both routers serve one"
                        + " application, run it on"
                        + " the same nodes as the application that serves this host's HTTPS;"
                        + " if not, remove one of the routers");
    }

    /** Returns the line that the user can add to services.yaml to give the host to this container's node. */
    static String owner(RouteClaim claim) {
        return "http: {" + claim.host().yamlKey() + ": {nodes: [" + claim.node() + "]}}";
    }
}
