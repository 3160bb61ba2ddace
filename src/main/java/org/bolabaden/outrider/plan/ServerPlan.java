package org.bolabaden.outrider.plan;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.observe.LabelSet;
import org.bolabaden.outrider.observe.Worded;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.Percent;
import org.bolabaden.outrider.registry.Weight;

/**
 * What one server shall be.
 *
 * @param backend which
 * @param admin the administrative state it shall have
 * @param weight its share among the servers that serve with it; meaningful when {@code admin} is ready
 * @param role whether it serves now or waits for the others to fail
 * @param address where it is reached now; empty: not known yet
 * @param reason why, in one line for people
 * @param caveats what who carries the plan out has to know besides
 */
public record ServerPlan(
        Backend backend,
        Admin admin,
        Weight weight,
        Role role,
        Optional<InetAddress> address,
        String reason,
        Set<Caveat> caveats) {
    public ServerPlan {
        caveats = Set.copyOf(caveats);
    }

    /** One whose verdict is believed. */
    public ServerPlan(
            Backend backend, Admin admin, Weight weight, Role role, Optional<InetAddress> address, String reason) {
        this(backend, admin, weight, role, address, reason, Set.of());
    }

    /** What the state alone does not tell. */
    public enum Caveat {
        /** It serves although its verdict says that it is down. */
        AS_IF_UP,
        /** It serves, and its check has never passed: that of a proxy must not ask the same. */
        NEVER_PASSED,
        /** Its check passes by an answer that Traefik takes for a failure, such as 401. */
        UNUSUAL_ANSWER,
        /** No check has finished yet: nothing is known of it. */
        UNCHECKED,
        /** It shall go, though nothing proves that it is dead and nobody forces it out: not while the proxy has nobody else. */
        UNPROVEN,
        /** Its own node, too, shall send visitors on to others: it is drained, or certainly sick. */
        PASSED_OVER,
        /** Its checks pass, but it comes and goes, or fails visitors' requests: for when all others fail. */
        HELD,
        /** Its node has no container of it now: not even as the last one left may it be asked. */
        ABSENT,
        /** Its name leads to what the registry may not use on this node: no proxy may have it, not even as the last one left. */
        FORBIDDEN,
        /** Requests of its service fail, so Traefik shall count them for each server. */
        COUNTED_APART
    }

    /** HAProxy's administrative states. */
    public enum Admin implements Worded {
        /** Takes sessions. */
        READY,
        /** Takes no new sessions; those it has go on. */
        DRAIN,
        /** Takes none, and those it has are shut when HAProxy is configured so. */
        MAINT
    }

    /** Which part of the pool a server is in. */
    public enum Role implements Worded {
        /** Serves while ready. */
        ACTIVE,
        /** Healthy, and serves only when no active one is left: HAProxy's {@code backup}. */
        FALLBACK
    }

    /** The same, reached there. */
    public ServerPlan at(Optional<InetAddress> known) {
        return new ServerPlan(backend, admin, weight, role, known, reason, caveats);
    }

    /** The same with a share of its weight. */
    ServerPlan sharing(Percent share, String why) {
        return new ServerPlan(backend, admin, share.of(weight), role, address, reason + "; " + why, caveats);
    }

    /** The same with another weight. */
    ServerPlan weighing(Weight other) {
        return new ServerPlan(backend, admin, other, role, address, reason, caveats);
    }

    /** The same with one more caveat. */
    ServerPlan with(Caveat caveat) {
        Set<Caveat> more = new HashSet<>(caveats);
        more.add(caveat);
        return new ServerPlan(backend, admin, weight, role, address, reason, more);
    }

    /** The same, and this about it too. */
    ServerPlan because(String why) {
        return new ServerPlan(backend, admin, weight, role, address, reason + "; " + why, caveats);
    }

    /** The same without new sessions. */
    ServerPlan draining(String why) {
        return new ServerPlan(
                backend, Admin.DRAIN, Weight.ZERO, role, address, reason + "; takes no new sessions: " + why);
    }

    /** Whether requests go to it now. */
    public boolean serving() {
        return admin == Admin.READY && role == Role.ACTIVE && weight.value() > 0;
    }

    /** The labels of its backend's series; made anew each time. */
    public LabelSet labels() {
        return LabelSet.ofBackend(
                backend.id().service().value(),
                backend.id().endpoint().toString(),
                backend.node().value());
    }
}
