package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * A node's statement that its Traefik has routers for a server name.
 *
 * @param router the name of the highest of these routers
 * @param condition what their rules ask besides the name, such as {@code ALPN(`h2`)}; empty if they ask nothing else
 * @param entryPoint the node's name for the entry point
 * @param internal whether that entry point is bound to a private address, and is not the one for clients
 * @param accessControl the address lists and other access control of these routers as a sorted list of texts; equal for
 *     copies
 * @param copyPolicy what its labels say about copies on other nodes
 * @param paths the requests that get 421 over the connection of another name
 */
public record PassthroughRoute(
        PassthroughName name,
        Kind kind,
        State state,
        String router,
        String condition,
        int priority,
        String entryPoint,
        boolean internal,
        Instant since,
        List<String> accessControl,
        CopyPolicy copyPolicy,
        List<MisdirectedRequestMatcher> paths) {
    public PassthroughRoute {
        accessControl = List.copyOf(accessControl);
        paths = List.copyOf(paths);
    }

    /** Creates a claim that protects its whole host. */
    public PassthroughRoute(
            PassthroughName name,
            Kind kind,
            State state,
            String router,
            String condition,
            int priority,
            String entryPoint,
            boolean internal,
            Instant since,
            List<String> accessControl,
            CopyPolicy copyPolicy) {
        this(
                name,
                kind,
                state,
                router,
                condition,
                priority,
                entryPoint,
                internal,
                since,
                accessControl,
                copyPolicy,
                MisdirectedRequestMatcher.WHOLE_HOST);
    }

    /** The kinds of router that can have a server name. If a name has both, Traefik takes the first kind. */
    public enum Kind {
        /** HTTP routers whose TLS options no other node can apply in the owner's place. */
        CLIENT_CERTIFICATE,
        TCP
    }

    /** How the other nodes treat connections for a TLS server name that this node has a router for. */
    public enum State {
        /** The other nodes pass the name's connections through to this node. */
        SERVING,
        /** The name's container does not answer, so the other nodes prefer a copy. */
        DOWN,
        /** The name is not shared, and the other nodes close its connections. */
        KEPT,
        /** The TLS server name is for this node alone, and the other nodes act as if it had no router for it. */
        OWN
    }

    /**
     * Returns true if {@code other} may stand in for this claim: this claim has no access control, or both have the
     * same.
     */
    boolean mayBeReplacedBy(PassthroughRoute other) {
        return !isProtected()
                || (kind == other.kind
                        && accessControl.equals(other.accessControl)
                        && (!isByAddress() || condition.equals(other.condition)));
    }

    /** Returns true if its routers keep some clients out, by their certificates or their addresses. */
    public boolean isProtected() {
        return kind == Kind.CLIENT_CERTIFICATE || !accessControl.isEmpty() || isByAddress();
    }

    /**
     * Only a newer Traefik's claims list their paths. Otherwise the highest router tells, whose priority is the length
     * of its rule.
     */
    boolean hasOtherPathsThan(PassthroughRoute other) {
        if (paths.equals(MisdirectedRequestMatcher.WHOLE_HOST)
                || other.paths.equals(MisdirectedRequestMatcher.WHOLE_HOST)) {
            return !router.equals(other.router) && priority != ("Host(`" + name.host() + "`)").length();
        }
        return !conditions().equals(other.conditions());
    }

    private Set<String> conditions() {
        return paths.stream().map(MisdirectedRequestMatcher::condition).collect(Collectors.toSet());
    }

    private boolean isByAddress() {
        return !condition.isEmpty() && Rule.readOrGuess(rule()).usesClientIp();
    }

    /** Returns this claim as one whose container the other nodes pass over for a copy. */
    PassthroughRoute down() {
        return state == State.SERVING ? with(State.DOWN, since) : this;
    }

    /** Returns true if the other nodes pass the name through to this node. */
    public boolean isShared() {
        return state == State.SERVING || state == State.DOWN;
    }

    /**
     * Returns the Traefik TCP rule for this server name: {@code HostSNI}, and the further condition if there is one.
     */
    String rule() {
        return rule(name) + (condition.isEmpty() ? "" : " && (" + condition + ")");
    }

    static String rule(PassthroughName name) {
        return "HostSNI(`" + name.host() + "`)";
    }

    public PassthroughRoute with(State other, Instant first) {
        return new PassthroughRoute(
                name,
                kind,
                other,
                router,
                condition,
                priority,
                entryPoint,
                internal,
                first,
                accessControl,
                copyPolicy,
                paths);
    }

    /** Returns true at an entry point that is neither the one for clients nor bound to a private address. */
    public boolean isAtFurtherPort() {
        return name.port() != PassthroughName.CLIENTS && !internal;
    }
}
