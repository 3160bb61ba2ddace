package org.bolabaden.outrider.core.plan;

import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * Decides which backend may get sessions in a service that has at most one primary. Pure.
 *
 * <p>The rules of pools do not apply: there are no fallback servers, shares, weights or panic. Neither a window nor an
 * unforced drain takes the primary out, since no other backend could serve. A forced drain leaves the primary its
 * sessions, and gives it no new ones. All other backends are in maintenance, whatever their checks say.
 *
 * <p>The primary itself is out only while it is down by a verdict that is not older than its offer. An older verdict
 * describes what the backend was before, and it has answered {@code ROLE} since; otherwise a check with {@code role:
 * primary} would keep a newly promoted replica out. A primary that is held or not checked yet serves for the same
 * reason.
 */
record SinglePrimaryPlanner(Service service, PlanInput input) {
    /** Returns the backend's plan. At most one is ready, except at the start, while the primary is still unknown. */
    static ServerPlan of(ServerPlanFactory factory) {
        PoolAvailability pool = factory.server().pool();
        SinglePrimaryPlanner planner = new SinglePrimaryPlanner(pool.service(), pool.input());
        return planner.drained(planner.server(
                factory.server().backend(), pool.input().primary(pool.service().name())));
    }

    private ServerPlan drained(ServerPlan server) {
        return input.drain(service, server.backend())
                .map(drain -> server.admin() != Admin.READY
                        ? server.because(drain.toString())
                        : drain.forced()
                                ? server.overruled(
                                                ServerStateRule.DRAIN,
                                                Admin.DRAIN,
                                                server.reason(),
                                                ServerStateChangeOptions.PLAIN)
                                        .because("takes no new sessions: " + drain)
                                : server.because(drain + ", but no other backend can serve"))
                .orElse(server);
    }

    private ServerPlan server(Backend backend, Primary primary) {
        return switch (primary) {
            case Primary.Offered offered when offered.backend().equals(backend.id()) -> primary(backend, offered);
            case Primary.Offered offered ->
                out(backend, service.namesPrimary() ? "replica" : "not in use", "the primary is " + name(offered));
            case Primary.Unknown unknown
            when unknown.serving().contains(backend.id()) && down(backend).isEmpty() ->
                ready(backend, "was serving, and stays until a primary is confirmed: " + unknown.reason());
            case Primary.Unknown unknown -> out(backend, "not confirmed as the primary", unknown.reason());
            case Primary.Withheld withheld -> out(backend, "no primary is confirmed", withheld.reason());
            case Primary.Pooled pooled -> ready(backend, pooled.reason());
        };
    }

    private ServerPlan primary(Backend backend, Primary.Offered offered) {
        Optional<BackendVerdict> down =
                down(backend).filter(verdict -> !verdict.since().isBefore(offered.since()));
        return down.isPresent()
                ? out(
                        backend,
                        "the primary" + epoch(offered),
                        service.namesPrimary()
                                ? "no backend serves until a new primary is confirmed"
                                : "no other backend takes over, since it may have other data")
                : offered.hold().isPresent()
                        ? plan(
                                backend,
                                Admin.READY,
                                "the primary" + epoch(offered) + ": new sessions wait until it takes writes",
                                order(backend))
                        : ready(backend, "the primary" + epoch(offered) + ": " + offered.proof());
    }

    /** Returns the order for a server that is out, or is held. */
    private Order order(Backend backend) {
        Primary primary = input.primary(service.name());
        return switch (primary.precautions().get(backend.id())) {
            case HOLD_NEW -> Order.HOLD_NEW;
            case HOLD_ALL -> Order.HOLD_ALL;
            case RIVAL -> Order.FENCE_RIVAL;
            case UNJUDGED -> Order.LEAVE_UNJUDGED;
            case null -> {
                if (!service.namesPrimary() || primary.offered().equals(Optional.of(backend.id()))) {
                    yield Order.APPLY;
                }
                yield primary instanceof Primary.Unknown ? Order.LEAVE_UNJUDGED : Order.FENCE;
            }
        };
    }

    private ServerPlan ready(Backend backend, String reason) {
        return plan(backend, Admin.READY, reason, input.alive(backend.id()) ? Order.APPLY : Order.SERVE_AS_IF_UP);
    }

    private ServerPlan plan(Backend backend, Admin admin, String reason, Order order) {
        return ServerPlan.of(
                backend,
                admin,
                Role.ACTIVE,
                input.address(backend),
                ServerStateRule.PRIMARY,
                reason,
                ServerStateChangeOptions.of(order));
    }

    private ServerPlan out(Backend backend, String what, String why) {
        String down = down(backend)
                .map(verdict -> Status.DOWN.word() + ": " + verdict.reason() + "; ")
                .orElse("");
        Order order = order(backend);
        boolean held = order == Order.HOLD_NEW || order == Order.HOLD_ALL;
        return plan(backend, Admin.MAINT, down + what + "; " + why, held ? Order.APPLY : order);
    }

    private Optional<BackendVerdict> down(Backend backend) {
        return input.verdict(backend).filter(verdict -> verdict.status() == Status.DOWN);
    }

    private static String name(Primary.Offered offered) {
        return offered.backend().endpoint() + epoch(offered);
    }

    private static String epoch(Primary.Offered offered) {
        return offered.epoch().map(epoch -> " (epoch " + epoch + ")").orElse("");
    }
}
