package org.bolabaden.outrider.plan;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.health.weights.WeightShare;
import org.bolabaden.outrider.support.observe.LabelSet;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * The desired state of one server.
 *
 * @param admin its administrative state
 * @param weight its share among the servers that serve with it; meaningful when {@code admin} is ready
 * @param role whether it serves now or waits for the others to fail
 * @param address where it is reached now; empty if not known yet
 * @param reason why it has this state, in one line for operators
 * @param caveats further facts that the appliers need
 * @param share the part of its full weight that {@code weight} is; empty if it is all of it
 */
public record ServerPlan(
        Backend backend,
        Admin admin,
        Weight weight,
        Role role,
        Optional<InetAddress> address,
        String reason,
        Set<Caveat> caveats,
        Optional<WeightShare> share) {
    public ServerPlan {
        caveats = Set.copyOf(caveats);
    }

    /** Creates the plan of a server whose weight is not lowered. */
    public ServerPlan(
            Backend backend,
            Admin admin,
            Weight weight,
            Role role,
            Optional<InetAddress> address,
            String reason,
            Set<Caveat> caveats) {
        this(backend, admin, weight, role, address, reason, caveats, Optional.empty());
    }

    /** Creates the plan of a server without caveats. */
    public ServerPlan(
            Backend backend, Admin admin, Weight weight, Role role, Optional<InetAddress> address, String reason) {
        this(backend, admin, weight, role, address, reason, Set.of());
    }

    /** A fact about a server that its administrative state does not tell. */
    public enum Caveat {
        /** The server serves although its verdict says that it is down. */
        AS_IF_UP,
        /** The server serves, but its check has never passed, so a proxy must not make the same check. */
        NEVER_PASSED,
        /** The server's check passes with an answer that Traefik takes for a failure, such as 401. */
        UNUSUAL_ANSWER,
        /** The server's checks time out, but it is alive. */
        BUSY,
        /** The server is back without the usual proof, because its peers are busy. */
        NEEDED,
        /** The server's pool has a local server, and does not prefer it. */
        SHARED,
        /** The server's pool is {@link #SHARED} or was so lately. HAProxy keeps what that needs, so that the next peak takes no reload. */
        SHARED_LATELY,
        /** The server's pool is {@link #SHARED}, and Traefik shall go by the open requests. */
        BY_LOAD,
        /** HAProxy's own check has taken the server out and will bring it back, so it is not held down. */
        LEFT_TO_HAPROXY,
        /** The server comes from a followed HAProxy, so it is never added, moved or deleted. */
        FOLLOWED,
        /** No check of the server has finished yet. */
        UNCHECKED,
        /**
         * The server should go out, but is neither proven dead nor forced out, so it stays if the proxy has no other.
         */
        UNPROVEN,
        /** The server is drained or certainly unhealthy, so even its own node should send visitors to others. */
        PASSED_OVER,
        /** The server is down because its check gets a wrong answer, so it may still serve clients. */
        ANSWERS,
        /** The server is down, and an operator has also drained it. */
        DRAINED,
        /**
         * The server's checks pass, but it flaps or fails visitors' requests, so it is kept for when all others fail.
         */
        HELD,
        /** The server's node has no container for it now, so it gets no requests even as the last one left. */
        ABSENT,
        /**
         * The server's name resolves to an address that the registry may not use here, so no proxy may have it, even as
         * the last one left.
         */
        FORBIDDEN,
        /** Requests to the server's service fail, so Traefik must count them for each server. */
        COUNTED_APART
    }

    /** HAProxy's administrative states. */
    public enum Admin implements Worded {
        /** The server takes new sessions. */
        READY,
        /** The server takes no new sessions; those it has go on. */
        DRAIN,
        /** The server takes no sessions, and those it has are shut if HAProxy is configured so. */
        MAINT
    }

    /** Whether a server is an active member of its pool, or a backup. */
    public enum Role implements Worded {
        /** The server serves whenever it is ready. */
        ACTIVE,
        /** The server is healthy, but serves only when no active one is left: HAProxy's {@code backup}. */
        FALLBACK
    }

    /** Returns a copy with the given address. */
    public ServerPlan at(Optional<InetAddress> known) {
        return new ServerPlan(backend, admin, weight, role, known, reason, caveats, share);
    }

    /** Returns a copy with only a share of the weight, and the reason for that appended. */
    ServerPlan sharing(WeightShare part) {
        return new ServerPlan(
                backend,
                admin,
                part.percent().of(weight),
                role,
                address,
                reason + "; " + part.why(),
                caveats,
                Optional.of(part));
    }

    ServerPlan weighing(Weight other) {
        return new ServerPlan(backend, admin, other, role, address, reason, caveats);
    }

    ServerPlan with(Caveat caveat) {
        Set<Caveat> more = new HashSet<>(caveats);
        more.add(caveat);
        return new ServerPlan(backend, admin, weight, role, address, reason, more, share);
    }

    /** Returns a copy with the text appended to its reason. */
    ServerPlan because(String why) {
        return new ServerPlan(backend, admin, weight, role, address, reason + "; " + why, caveats, share);
    }

    /** Returns a copy that is drained, with the reason for that appended. */
    ServerPlan draining(String why) {
        return new ServerPlan(
                backend, Admin.DRAIN, Weight.ZERO, role, address, reason + "; takes no new sessions: " + why);
    }

    /** Returns true if the plan sends requests to this server now. */
    public boolean serving() {
        return admin == Admin.READY && role == Role.ACTIVE && weight.value() > 0;
    }

    /** Returns the labels of this backend's metrics; they are built anew at each call. */
    public LabelSet labels() {
        return LabelSet.ofBackend(
                backend.id().service().value(),
                backend.id().endpoint().toString(),
                backend.node().value());
    }
}
