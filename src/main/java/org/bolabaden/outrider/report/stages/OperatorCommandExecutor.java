package org.bolabaden.outrider.report.stages;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.render.OutputStatus;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.load.warnings.MissingKeyWarnings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughCopies;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainImpact;
import org.bolabaden.outrider.health.drain.DrainRefusedException;
import org.bolabaden.outrider.health.drain.DrainRequest;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.report.overview.RedeployAlertSuppression;
import org.jboss.logging.Logger;

/**
 * Carries out an operator's command and waits until it is planned, so that the operator's next query shows the change.
 * Blocks; safe for use by several threads.
 *
 * @param reloadRegistry reloads the registry; given true, it accepts it however much it removes
 */
public record OperatorCommandExecutor(Stages stages, Consumer<Boolean> reloadRegistry) {
    private static final Duration MAX_RELOAD = Duration.ofSeconds(30);

    private static final Duration MAX_MOVE = Duration.ofSeconds(30);
    private static final Logger LOG = Logger.getLogger(OperatorCommandExecutor.class);

    /**
     * Reads the files again, plans, and brings the outputs up to date. Blocks until that is done, for at most half a
     * minute, and for the fetch, for at most 20 s.
     *
     * @param accepted the held-back changes to force through
     * @param fetch fetch the registry's repository first, if there is one
     */
    public void reload(ForceReloadOptions accepted, boolean fetch) {
        reloadRegistry.accept(accepted.shrink());
        if (fetch) {
            stages.distribution().fetchNow();
            reloadRegistry.accept(accepted.shrink());
        }
        if (accepted.overwrite() || accepted.whatIsHeld()) {
            stages.discovery().releasePorts();
            stages.discovery().decideNow();
        }
        List<OutputStatus> now = render(accepted.overwrite());
        if (!accepted.whatIsHeld()) {
            return;
        }
        boolean holdsFiles = now.stream().anyMatch(output -> output.state() == OutputStatus.State.HELD);
        if (stages.registry().isHeld() && !holdsFiles && !accepted.overwrite()) {
            reloadRegistry.accept(true);
            render(false);
        } else {
            render(true);
        }
    }

    /** Renders the outputs for the running configuration, and returns their statuses. */
    private List<OutputStatus> render(boolean overwrite) {
        Configuration desired = stages.running();
        try {
            stages.planned().await(change -> isOfOrAfter(change.running(), desired), MAX_RELOAD);
            return stages.outputs()
                    .now(overwrite)
                    .toCompletableFuture()
                    .get(MAX_RELOAD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            // The output stage reports its own faults; the caller only gets the outputs' statuses.
            LOG.debug("the reload failed or timed out; replying with the current state of the proxy files", late);
        }
        return stages.outputs().statuses();
    }

    /**
     * Brings the outputs up to date with a change of the holds, without the usual pause between two rewrites. Blocks.
     */
    void renderNow() {
        awaitNewPlan();
        render(false);
    }

    private static boolean isOfOrAfter(Configuration planned, Configuration desired) {
        return planned.equals(desired) || planned.at().isAfter(desired.at());
    }

    /**
     * Starts or changes the target's drain. Blocks as {@link #planDrains} does.
     *
     * @param unsafe is told why moving a primary may lose writes, and which clients the drain cannot move
     * @throws DrainRefusedException if it is not forced and would take out a primary or a service's last healthy
     *     backend, could move no client, or would not reach the other nodes
     */
    public Drain drain(DrainTarget target, DrainRequest request, Consumer<String> unsafe) throws DrainRefusedException {
        new HaproxyDrainPrecheck(stages).check(target, request.forced(), unsafe);
        MissingKeyWarnings missing = new MissingKeyWarnings(stages.settings(), stages.services());
        // A redeploy goes on, since without its drain even more requests would fail.
        if (!request.forced() && !request.reason().equals(Optional.of(RedeployAlertSuppression.REDEPLOY))) {
            Optional<String> unshared = missing.refusalOfDrain();
            if (unshared.isPresent()) {
                throw new DrainRefusedException(
                        target, unshared.get() + "; with --force it is drained on this node alone");
            }
        }
        Optional<SiteDrain> site = SiteDrain.of(stages, target, request, unsafe);
        if (request.movesPrimaries()) {
            if (stages.settings().haproxy().observed()) {
                throw new DrainRefusedException(
                        target, "this is a dry run, in which Outrider starts no failover; leave out --move-primary");
            }
            stages.drains().refuseIfLast(target, request, impactInput(target));
            movePrimaries(target, request.forced(), unsafe);
        }
        Drain drain = site.isPresent()
                ? site.get().close(request, impactInput(target), unsafe)
                : stages.drains().add(target, request, impactInput(target));
        missing.ofDrain().ifPresent(unsafe);
        planDrains();
        return drain;
    }

    private DrainImpact.Input impactInput(DrainTarget target) {

        Map<BackendId, PassthroughCopies.Copy> passthroughCopies =
                stages.discovery().routing().planned().passthroughCopies();
        Set<BackendId> keptOut = new HaproxyDrainPrecheck(stages).keptOut(target);
        return new DrainImpact.Input(
                stages.drainable(),
                id -> {
                    BackendHealth known = stages.health().of(id).orElse(null);
                    PassthroughCopies.Copy copy = passthroughCopies.get(id);
                    return (known != null && known.verdict().up() && !keptOut.contains(id))
                            || (copy != null && copy.status() == BackendVerdict.Status.UP);
                },
                stages.primaries().serving());
    }

    private void movePrimaries(DrainTarget target, boolean forced, Consumer<String> unsafe)
            throws DrainRefusedException {
        Predicate<BackendId> leaving = Set.copyOf(target.among(stages.services()))::contains;
        try {
            for (ServiceName service : stages.primaries().offeredAmong(leaving)) {
                if (stages.services()
                        .service(service)
                        .filter(Service::namesPrimary)
                        .isEmpty()) {
                    continue;
                }
                Optional<String> fault = stages.primaries().move(service, leaving, forced, unsafe);
                if (fault.isPresent()) {
                    throw new DrainRefusedException(target, fault.get());
                }
                if (!stages.planned().await(change -> stages.primaries().isOfferedBeside(service, leaving), MAX_MOVE)) {
                    throw new DrainRefusedException(
                            target,
                            "its sentinels have begun a failover of " + service
                                    + ", and no new primary is confirmed after " + MAX_MOVE.toSeconds()
                                    + " s: look at 'outrider failovers'");
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new DrainRefusedException(target, "the sidecar is stopping");
        }
    }

    /**
     * Ends the target's drains, on whichever node they were made. Blocks as {@link #drain} does.
     *
     * @return true if the target was drained
     */
    public boolean undrain(DrainTarget target) {
        Map<ServiceName, MaintenancePageSettings> closures =
                stages.drains().inForce().closures();
        MaintenancePageSettings ended =
                target instanceof DrainTarget.OfService named ? closures.get(named.service()) : null;
        boolean was = stages.drains().remove(target);
        if (was) {
            closures.forEach((service, closure) -> {
                if (ended != null && closure.site().equals(ended.site())) {
                    stages.drains().remove(new DrainTarget.OfService(service));
                }
            });
            if (ended != null) {
                SiteDrain.openPorts(stages, ended.site());
            }
            planDrains();
        }
        return was;
    }

    /**
     * Forgets the saved primary of the service. Blocks as {@link #drain} does.
     *
     * @return whether the service has one
     */
    public boolean forgetPrimary(ServiceName service) {
        boolean had = stages.primaries().forget(service);
        if (had) {
            awaitNewPlan();
        }
        return had;
    }

    /**
     * Forgets a host or service whose container or node is gone, on all nodes. Blocks as {@link #drain} does.
     *
     * @return false if nothing of that name is gone
     */
    public boolean forget(String name) {
        boolean gone = stages.discovery().forget(name);
        if (gone) {
            awaitNewPlan();
        }
        return gone;
    }

    /**
     * Has the changed drains planned, and waits for that for at most two seconds. On a large node the next query waits
     * instead.
     */
    private void planDrains() {
        if (!stages.services().isLarge()) {
            awaitNewPlan();
            return;
        }
        stages.planned().expectNext();
        Thread.startVirtualThread(this::awaitNewPlan);
    }

    /** Writes the proxies' files that carry the changed drains, unless the node is large. Blocks. */
    public void renderDrains() {
        if (!stages.services().isLarge()
                && stages.settings().templates().stream().anyMatch(new ChangeOutcomes(stages)::carriesDrains)) {
            render(false);
        }
    }

    /** Waits for a new plan, so that the operator's next query shows the change. */
    void awaitNewPlan() {
        // The proxies and the peers get the change at once. Only the operator waits for the routing, which may be busy.
        stages.planner().replan();
        stages.peers().publishSoon();
        stages.discovery().decideNow();
        stages.peers().publishSoon();
        stages.planned().expectNext();
        stages.planner().replan();
        stages.planned().awaitExpected();
    }
}
