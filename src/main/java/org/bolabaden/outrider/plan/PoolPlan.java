package org.bolabaden.outrider.plan;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.health.verdicts.DecidingRule;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;
import org.bolabaden.outrider.plan.ServerPlan.Role;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Decides which backends of one service may get sessions. Pure.
 *
 * <p>A backend that is not up is put into maintenance, not to weight 0, because only maintenance shuts the sessions
 * that hang on a dead server ({@code on-marked-down shutdown-sessions}). A healthy local backend serves alone and its
 * healthy peers stand by, unless it cannot keep up or the preference is off; without one, the healthy peers share by weight. A local backend that is only adopted (no
 * check of ours has passed yet) keeps its share and takes no other backend's.
 *
 * <p>A backend that is held for flapping serves only while no backend of the service is up, since it is better than
 * none. Likewise a held peer stands by for a local backend when no other peer could.
 *
 * <p>A backend that an operator has drained, or that is in a window with {@code mode: drain}, gets no new sessions
 * while another one can serve ({@link DrainedBackends}). In panic, the backends that are down serve as if they were up.
 * A local backend does not while a peer is really up: the peers are HAProxy's {@code backup} servers, so the dead local
 * one would get everything. A service's replicas never panic, since their primary always counts as down among them.
 */
final class PoolPlan {
    // The statuses with which Traefik answers when it cannot reach its server.
    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);

    private final Service service;
    private final PlanInput input;
    private final DrainedBackends drainedBackends;
    private final boolean heldServe;
    // Why no local backend is preferred; empty if one would be.
    private final Optional<String> shared;
    private final boolean localServes;
    private final boolean peerServes;
    private final boolean backupsWait;
    private final Optional<String> panic;

    PoolPlan(Service service, PlanInput input) {
        this.service = service;
        this.input = input;
        DrainedBackends.Wishes wishes = DrainedBackends.Wishes.of(service, input);
        heldServe = service.backends().stream()
                .noneMatch(backend ->
                        status(backend) == Status.UP && backend.weight().value() > 0 && !wishes.forced(backend));
        drainedBackends = wishes.granted(
                service, backend -> isUp(backend) && backend.weight().value() > 0);
        shared = shared(service, input);
        localServes = shared.isEmpty()
                && service.backends().stream()
                        .anyMatch(backend -> backend.local() && serves(backend) && !isAdopted(backend));
        peerServes = service.backends().stream().anyMatch(backend -> !backend.local() && serves(backend));
        backupsWait = service.isFollowed()
                && service.backends().stream().anyMatch(backend -> !backend.isBackup() && serves(backend));
        panic = service.readsOf().isPresent()
                ? Optional.empty()
                : input.rules()
                        .panic()
                        .flatMap(threshold -> new PanicThreshold(threshold)
                                .over(expected(), input.before().panic().contains(service.name())));
    }

    private static Optional<String> shared(Service service, PlanInput input) {
        if (!service.hasLocal() || service.copies().takesTurns()) {
            return Optional.empty();
        }
        return input.rules().localFirst() || service.route().isPresent()
                ? input.shares(service).localShares().map(why -> "the local backend could not keep up: " + why)
                : Optional.of("local_first is off");
    }

    /** Returns why the service is in panic mode, in which backends that are down serve too; empty if it is not. */
    Optional<String> panic() {
        return panic;
    }

    /** Returns the backends that get no new sessions because of a drain, whatever their checks say. */
    Set<BackendId> drained() {
        return drainedBackends.drained();
    }

    /** Returns the plan of each backend, at its full weight. */
    List<ServerPlan> servers() {
        return service.backends().stream()
                .map(this::server)
                .map(server -> service.isFollowed() ? server.with(Caveat.FOLLOWED) : server)
                .map(server -> repeatsHaproxy(server.backend()) ? server.with(Caveat.LEFT_TO_HAPROXY) : server)
                .map(server -> shared.isPresent() ? server.with(Caveat.SHARED) : server)
                .toList();
    }

    private ServerPlan server(Backend backend) {
        if (isAbsent(backend)) {
            return plan(backend, Admin.MAINT, Weight.ZERO, Role.ACTIVE, word(backend) + ": " + evidence(backend));
        }
        Optional<String> drainReason = drainedBackends.wished(backend);
        if (drainedBackends.isAway(backend) && status(backend) != Status.DOWN) {
            String why = word(backend) + ", takes no new sessions: " + drainReason.orElse("");
            return plan(backend, Admin.DRAIN, Weight.ZERO, Role.ACTIVE, why);
        }
        if (isUp(backend)) {
            Role role = role(backend);
            String only = drainReason
                    .map(why -> "; " + why + ", but no other backend can serve")
                    .orElse("");
            return plan(backend, Admin.READY, backend.weight(), role, serving(backend, role) + only);
        }
        if (standsByHeld(backend)) {
            String why = "flapping, stands by because no other peer is up: " + evidence(backend);
            return plan(backend, Admin.READY, backend.weight(), Role.FALLBACK, why);
        }
        if (stays(backend)) {
            return plan(
                    backend,
                    Admin.READY,
                    backend.weight(),
                    Role.ACTIVE,
                    "down, and stays in service: no other backend can serve, and our check has never passed, so that it may"
                            + " be wrong; " + evidence(backend));
        }
        if (asIfUp(backend)) {
            Role role = role(backend);
            return plan(
                    backend,
                    Admin.READY,
                    backend.weight(),
                    role,
                    "serves as if it were up, since " + panic.orElse("") + "; " + word(backend) + ": "
                            + evidence(backend));
        }
        String held = panic.isPresent() && backend.local() && peerServes ? "; panic, but a peer that is up serves" : "";
        String drained = drainedBackends.isDrained(backend)
                ? drainReason.map(why -> "; " + why).orElse("")
                : "";
        String why = word(backend) + ": " + evidence(backend) + held + drained;
        return plan(backend, Admin.MAINT, Weight.ZERO, Role.ACTIVE, why);
    }

    private Role role(Backend backend) {
        boolean waits = backend.isBackup() ? backupsWait : localServes && !backend.local();
        return waits ? Role.FALLBACK : Role.ACTIVE;
    }

    private ServerPlan plan(Backend backend, Admin admin, Weight weight, Role role, String reason) {
        return new ServerPlan(backend, admin, weight, role, input.address(backend), reason, caveats(backend, admin));
    }

    private Set<Caveat> caveats(Backend backend, Admin admin) {
        Status status = status(backend);
        if (admin == Admin.READY) {
            return isUp(backend) || standsByHeld(backend) ? answering(backend) : Set.of(Caveat.AS_IF_UP);
        }
        if (isForbidden(backend)) {
            return Set.of(Caveat.FORBIDDEN);
        }
        if (status == Status.ABSENT) {
            return Set.of(Caveat.ABSENT);
        }
        Set<Caveat> caveats = EnumSet.noneOf(Caveat.class);
        if (service.route().isPresent() && isPassedOver(backend)) {
            caveats.add(Caveat.PASSED_OVER);
        }
        if (status == Status.DOWN && drainedBackends.isAway(backend)) {
            caveats.add(Caveat.DRAINED);
        }
        if (input.verdict(backend).filter(BackendVerdict::answersWrongly).isPresent()) {
            caveats.add(Caveat.ANSWERS);
        }
        if (status == Status.UNVERIFIED) {
            caveats.add(Caveat.UNCHECKED);
        }
        if (status == Status.HELD && !drainedBackends.isAway(backend)) {
            caveats.add(Caveat.HELD);
        }
        boolean proven = status == Status.DOWN && !isDoubtful(backend);
        if (status == Status.UNVERIFIED || !(proven || drainedBackends.isForced(backend))) {
            caveats.add(Caveat.UNPROVEN);
        }
        return caveats;
    }

    /**
     * Returns true if the backend is drained or certainly unhealthy, so that even its own node should send visitors
     * elsewhere. A check that never got through to that node's Traefik proves nothing about the application behind it.
     */
    private boolean isPassedOver(Backend backend) {
        int answer = input.held(backend).map(BackendSnapshot::answer).orElse(0);
        boolean passedBefore = input.verdict(backend)
                .filter(verdict -> verdict.rule() == DecidingRule.FALL)
                .isPresent();
        boolean hangs = input.verdict(backend)
                .flatMap(verdict -> verdict.evidence().lastFailure())
                .filter(why -> why.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT))
                .isPresent();
        return drainedBackends.isAway(backend)
                || status(backend) == Status.HELD
                || hangs
                || passedBefore
                || GATEWAY_ERRORS.contains(answer);
    }

    private Set<Caveat> answering(Backend backend) {
        return switch (rule(backend)) {
            case NEVER_PASSED -> Set.of(Caveat.NEVER_PASSED);
            case BUSY -> Set.of(Caveat.BUSY);
            case NEEDED -> Set.of(Caveat.NEEDED);
            default ->
                input.held(backend).map(BackendSnapshot::answer).orElse(0) >= 400
                        ? Set.of(Caveat.UNUSUAL_ANSWER)
                        : Set.of();
        };
    }

    private DecidingRule rule(Backend backend) {
        return input.verdict(backend).map(BackendVerdict::rule).orElse(DecidingRule.TOLD);
    }

    /**
     * Returns true if the backend keeps serving although it is down, because the verdict is doubtful and no other is
     * up.
     */
    private boolean stays(Backend backend) {
        return isDoubtful(backend)
                && drainedBackends.wished(backend).isEmpty()
                && backend.weight().value() > 0
                && service.backends().stream().noneMatch(this::isUp);
    }

    private boolean repeatsHaproxy(Backend backend) {
        return input.verdict(backend).filter(BackendVerdict::repeatsHaproxy).isPresent();
    }

    private boolean isAbsent(Backend backend) {
        return status(backend) == Status.ABSENT;
    }

    private boolean isForbidden(Backend backend) {
        return input.verdict(backend).filter(BackendVerdict::isForbidden).isPresent();
    }

    private boolean isDoubtful(Backend backend) {
        return input.verdict(backend).filter(BackendVerdict::doubtful).isPresent();
    }

    private boolean asIfUp(Backend backend) {
        return panic.isPresent()
                && (status(backend) == Status.DOWN || status(backend) == Status.HELD)
                && !isProxyItself(backend)
                && !isForbidden(backend)
                && drainedBackends.wished(backend).isEmpty()
                && (input.address(backend).isPresent()
                        || HostName.isAddress(backend.address().host()))
                && !(backend.local() && !localServes && peerServes);
    }

    /**
     * Returns the statuses that decide whether too few backends are up (the panic threshold). Backends that are absent
     * or out on purpose are not counted.
     */
    private List<Status> expected() {
        return service.backends().stream()
                .filter(backend -> !drainedBackends.isAway(backend) && !isAbsent(backend))
                .map(this::trusted)
                .toList();
    }

    private boolean serves(Backend backend) {
        return isUp(backend) && !drainedBackends.isAway(backend);
    }

    /** Returns true if the backend may serve: it is up, or it is held while no other is up. */
    private boolean isUp(Backend backend) {
        Status status = status(backend);
        return status == Status.UP || (status == Status.HELD && heldServe);
    }

    private boolean standsByHeld(Backend backend) {
        return status(backend) == Status.HELD && !backend.local() && localServes && !peerServes;
    }

    /**
     * Returns the backend's status for deciding whether too few are up (the panic threshold). A held backend answers,
     * so it counts as up.
     */
    private Status trusted(Backend backend) {
        Status status = status(backend);
        return status == Status.HELD ? Status.UP : status;
    }

    private boolean isAdopted(Backend backend) {
        return input.verdict(backend).filter(BackendVerdict::adopted).isPresent();
    }

    private Status status(Backend backend) {
        return isProxyItself(backend)
                ? Status.DOWN
                : input.verdict(backend).map(BackendVerdict::status).orElse(Status.UNVERIFIED);
    }

    /** Returns true if the backend's address is HAProxy's own bind, so that its checks have only reached HAProxy. */
    private boolean isProxyItself(Backend backend) {
        return service.section() == Section.HTTP && service.ownBinds().contains(backend.id());
    }

    private String word(Backend backend) {
        return status(backend).word();
    }

    private String evidence(Backend backend) {
        return isProxyItself(backend)
                ? "HAProxy itself listens there, so that it would connect to itself"
                : input.verdict(backend).map(BackendVerdict::reason).orElse("not checked yet");
    }

    private String serving(Backend backend, Role role) {
        if (status(backend) == Status.HELD) {
            return "flapping, serves because no other backend is up: " + evidence(backend);
        }
        return isAdopted(backend) || rule(backend) == DecidingRule.BUSY
                ? evidence(backend)
                : shared.map(why -> "healthy, shares the visitors because " + why)
                        .orElseGet(() -> reason(backend, role));
    }

    private static String reason(Backend backend, Role role) {
        if (backend.followed().isPresent()) {
            return backend.isBackup() ? "healthy, and a backup in haproxy.cfg" : "healthy";
        }
        return switch (role) {
            case FALLBACK -> "healthy, stands by while a local backend serves";
            case ACTIVE ->
                backend.local() ? "healthy and local, serves first" : "healthy, serves because no local backend does";
        };
    }
}
