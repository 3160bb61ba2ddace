package org.bolabaden.outrider.fleet.ownership;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.values.NodeName;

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
        /** A TCP router with an address list, or a router with client certificates, had the host first. */
        GUARDED,
        /** The labels say {@code single}, and another node's container is the holder. */
        SECOND_COPY
    }

    public static RejectedHostNameClaim of(RouteClaim claim, Kind kind, String reason) {
        return new RejectedHostNameClaim(claim, kind, Optional.empty(), reason);
    }

    /** Refuses a container without access control the host that another node has for a protected passthrough name. */
    public static RejectedHostNameClaim byProtectedName(RouteClaim claim, NodeName holder) {
        return of(
                claim,
                Kind.GUARDED,
                claim.description() + " has no access control, but " + holder + " holds " + claim.host()
                        + " with an IP allowlist or client certificates: give one of them"
                        + " another host name, or assign it to a node in services.yaml: " + owner(claim));
    }

    static RejectedHostNameClaim replaced(RouteClaim dead, RouteClaim heir) {
        return new RejectedHostNameClaim(
                dead,
                Kind.REPLACED,
                Optional.of(heir),
                dead.node() + " is dead, so " + heir.description() + " serves " + dead.host());
    }

    static RejectedHostNameClaim contested(RouteClaim claim, RouteClaim holder, AbsentNodes nodes) {
        if (claim.hasRuleOf(holder)
                && claim.application().equals(holder.application())
                && !claim.letsInLike(holder)
                && !nodes.isDead(holder.node())) {
            return new RejectedHostNameClaim(claim, Kind.CONTESTED, Optional.of(holder), unlikeAccess(claim, holder));
        }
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

    private static String unlikeAccess(RouteClaim claim, RouteClaim holder) {
        RouteClaim open = claim.isProtected() ? holder : claim;
        RouteClaim restricted = claim.isProtected() ? claim : holder;
        return open.isProtected()
                ? "the copies of " + claim.host() + " on " + claim.description() + " and on " + holder.description()
                        + " differ in their access control: give both the same middleware labels, and run 'docker compose up -d'"
                : "the copy of " + claim.host() + " on " + open.description() + " lets every client in, unlike that on "
                        + restricted.description() + ": copy the middleware labels from " + restricted.node() + " to "
                        + open.node() + ", and run 'docker compose up -d' there";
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
