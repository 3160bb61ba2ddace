package org.bolabaden.outrider.core.plan;

import java.net.InetAddress;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrometheusLabelSet;

/**
 * The desired state of one server.
 *
 * @param admin its administrative state
 * @param weight its share among the servers that serve with it; meaningful when {@code admin} is ready
 * @param role whether it serves now or waits for the others to fail
 * @param address where it is reached now; empty if not known yet
 * @param rule the last rule that acted on it
 * @param reason why it has this state, in one line for operators
 * @param options how the proxies carry the state out
 * @param share the part of its full weight that {@code weight} is; empty if it is all of it
 */
public record ServerPlan(
        Backend backend,
        Admin admin,
        Weight weight,
        Role role,
        Optional<InetAddress> address,
        ServerStateRule rule,
        String reason,
        ServerStateChangeOptions options,
        Optional<ReducedWeight> share) {

    /** Returns the plan of a server that has its full weight if it is ready, and else none. */
    static ServerPlan of(
            Backend backend,
            Admin admin,
            Role role,
            Optional<InetAddress> address,
            ServerStateRule rule,
            String reason,
            ServerStateChangeOptions options) {
        Weight weight = admin == Admin.READY ? backend.weight() : Weight.ZERO;
        return new ServerPlan(backend, admin, weight, role, address, rule, reason, options, Optional.empty());
    }

    public boolean is(Order order) {
        return options.order() == order;
    }

    /** HAProxy's administrative states. */
    public enum Admin implements LowerCaseEnum {
        /** The server takes new sessions. */
        READY,
        /** The server takes no new sessions; those it has go on. */
        DRAIN,
        /** The server takes no sessions, and those it has are shut if HAProxy is configured so. */
        MAINT
    }

    /** Whether a server is an active server of its pool, or a backup. */
    public enum Role implements LowerCaseEnum {
        /** The server serves whenever it is ready. */
        ACTIVE,
        /** The server is healthy, but serves only when no active one is left: HAProxy's {@code backup}. */
        FALLBACK
    }

    /** Returns a copy with the given address. */
    public ServerPlan at(Optional<InetAddress> known) {
        return new ServerPlan(backend, admin, weight, role, known, rule, reason, options, share);
    }

    /** Returns a copy with this share of the weight, unless it has a smaller one. */
    ServerPlan limited(ServerStateRule by, ReducedWeight part) {
        return share.filter(own -> own.percent().compareTo(part.percent()) <= 0).isPresent()
                ? this
                : new ServerPlan(backend, admin, weight, role, address, by, reason, options, Optional.of(part));
    }

    ServerPlan weighing(Weight other, Optional<ReducedWeight> part) {
        return new ServerPlan(backend, admin, other, role, address, rule, reason, options, part);
    }

    /** Returns the plan that a later rule puts in the place of this one. */
    ServerPlan overruled(ServerStateRule by, Admin state, String why, ServerStateChangeOptions how) {
        return of(backend, state, Role.ACTIVE, address, by, why, how);
    }

    /** Returns a copy with the text appended to its reason. */
    ServerPlan because(String why) {
        return new ServerPlan(backend, admin, weight, role, address, rule, reason + "; " + why, options, share);
    }

    /** Returns true if the server is out for its clients' errors, and not for its health check. */
    public boolean isEjected() {
        return rule == ServerStateRule.EJECTED;
    }

    boolean hasWeight() {
        return admin == Admin.READY && weight.value() > 0;
    }

    /** Returns true if the plan sends requests to this server now. */
    public boolean serving() {
        return hasWeight() && role == Role.ACTIVE;
    }

    /** Returns true if HAProxy passes the server over most of the time. */
    public boolean isResting() {
        return serving() && share.flatMap(ReducedWeight::rest).isPresent();
    }

    /** Returns the labels of this backend's metrics; they are built anew at each call. */
    public PrometheusLabelSet labels() {
        PrometheusLabelSet own = PrometheusLabelSet.ofBackend(
                backend.id().service().value(),
                backend.id().endpoint().toString(),
                backend.node().value());
        // HAProxy's own exporter has these two.
        return backend.followed()
                .map(server -> own.and("proxy", server.backend()).and("server", server.name()))
                .orElse(own);
    }
}
