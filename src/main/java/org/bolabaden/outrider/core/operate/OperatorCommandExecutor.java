package org.bolabaden.outrider.core.operate;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.warnings.MissingKeyWarnings;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RegistrySource;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainImpact;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.plan.Routing;

/**
 * Carries out an operator's command and waits until it is planned, so that the operator's next query shows the change.
 * Blocks; safe for use by several threads.
 */
@Singleton
public final class OperatorCommandExecutor {
    private static final Duration MAX_RELOAD = Duration.ofSeconds(30);

    private static final Duration MAX_MOVE = Duration.ofSeconds(30);

    /** Reads the user's files again, and configures every stage with them. */
    @FunctionalInterface
    public interface Reloading {
        /**
         * Returns whether the configuration has changed.
         *
         * @param force accepts the files even if they remove most of the running services
         */
        boolean reload(boolean force);
    }

    private final PrimaryTrackingStage primaryTracker;
    private final DrainManager drainManager;
    private final RunningConfiguration configuration;
    private final RegistryReloader reloader;
    private final RegistrySource registrySource;
    private final Routing routing;
    private final HealthTracker healthTracker;
    private final PlannerThread planner;
    private final LatestPlan latestPlan;
    private final ProxyFiles proxyFiles;
    private final DrainFollower follower;
    private final HaproxyDrainPrecheck precheck;
    private final Reloading files;

    OperatorCommandExecutor(
            RunningConfiguration configuration,
            RegistryReloader reloader,
            RegistrySource registrySource,
            Routing routing,
            HealthTracker healthTracker,
            PlannerThread planner,
            LatestPlan latestPlan,
            ProxyFiles proxyFiles,
            DrainFollower follower,
            HaproxyDrainPrecheck precheck,
            Reloading files,
            DrainManager drainManager,
            PrimaryTrackingStage primaryTracker) {
        this.primaryTracker = primaryTracker;
        this.drainManager = drainManager;
        this.configuration = configuration;
        this.reloader = reloader;
        this.registrySource = registrySource;
        this.routing = routing;
        this.healthTracker = healthTracker;
        this.planner = planner;
        this.latestPlan = latestPlan;
        this.proxyFiles = proxyFiles;
        this.follower = follower;
        this.precheck = precheck;
        this.files = files;
    }

    /**
     * Reads the files again, plans, and brings the outputs up to date. Blocks until that is done, for at most half a
     * minute, and for the fetch, for at most 20 s.
     *
     * @param accepted the held-back changes to force through
     * @param fetch fetch the registry's repository first, if there is one
     */
    public void reload(ForceReloadOptions accepted, boolean fetch) {
        files.reload(accepted.shrink());
        if (fetch) {
            registrySource.fetchNow();
            files.reload(accepted.shrink());
        }
        if (accepted.overwrite() || accepted.whatIsHeld()) {
            routing.releasePorts();
            routing.decideNow();
        }
        boolean holdsFiles = render(accepted.overwrite());
        if (!accepted.whatIsHeld()) {
            return;
        }

        if (reloader.isHeld() && !holdsFiles && !accepted.overwrite()) {
            files.reload(true);
            render(false);
        } else {
            render(true);
        }
    }

    /** Renders the outputs for the running configuration, and returns true if one of them is held. */
    private boolean render(boolean overwrite) {
        Configuration desired = configuration.get();
        try {
            latestPlan.await(change -> isOfOrAfter(change.running(), desired), MAX_RELOAD);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
        return proxyFiles.render(overwrite, MAX_RELOAD);
    }

    /**
     * Brings the outputs up to date with a change of the holds, without the usual pause between two rewrites. Blocks.
     */
    public void renderNow() {
        awaitNewPlan();
        render(false);
    }

    private static boolean isOfOrAfter(Configuration planned, Configuration desired) {
        return planned.equals(desired) || planned.at().isAfter(desired.at());
    }

    /**
     * Starts or changes the target's drain. Blocks as {@link #awaitNewPlan} does.
     *
     * @param unsafe is told why moving a primary may lose writes, and which clients the drain cannot move
     * @throws DrainRefusedException if it is not forced and would take out a primary or a service's last healthy
     *     backend, could move no client, or would not reach the other nodes
     */
    public Drain drain(DrainTarget target, DrainRequest request, Consumer<String> unsafe) throws DrainRefusedException {
        precheck.check(target, request.forced(), unsafe);
        MissingKeyWarnings missing = new MissingKeyWarnings(configuration.settings(), configuration.services());
        // A redeploy goes on, since without its drain even more requests would fail.
        if (!request.forced() && !request.purpose().redeploy()) {
            Optional<String> unshared = missing.refusalOfDrain();
            if (unshared.isPresent()) {
                throw new DrainRefusedException(
                        target,
                        unshared.get() + "; with --force it is drained on this node alone",
                        DrainRefusedException.Consent.FORCE);
            }
        }
        Optional<DrainFollower.SiteClosing> site = follower.site(target, unsafe);
        if (site.isEmpty() && request.message().isPresent()) {
            throw new DrainRefusedException(
                    target,
                    "only a site routed by Outrider's built-in templates has a maintenance page;"
                            + " name such a site, or leave out --message");
        }
        if (request.movesPrimaries()) {
            if (configuration.settings().haproxy().observed()) {
                throw new DrainRefusedException(
                        target, "this is a dry run, in which Outrider starts no failover; leave out --move-primary");
            }
            drainManager.refuseIfLast(target, request, impactInput(target));
            movePrimaries(target, request.forced(), unsafe);
        }
        Drain drain = site.isPresent()
                ? site.get().close(request, impactInput(target), unsafe)
                : drainManager.add(target, request, impactInput(target));
        missing.ofDrain().ifPresent(unsafe);
        awaitNewPlan();
        return drain;
    }

    private DrainImpact.Input impactInput(DrainTarget target) {

        Set<BackendId> healthyCopies = follower.healthyCopies();
        Set<BackendId> keptOut = precheck.keptOut(target);
        return new DrainImpact.Input(
                routing.drainable(),
                id -> {
                    BackendHealth known = healthTracker.of(id).orElse(null);

                    return (known != null && known.verdict().up() && !keptOut.contains(id))
                            || healthyCopies.contains(id);
                },
                primaryTracker.serving());
    }

    private void movePrimaries(DrainTarget target, boolean forced, Consumer<String> unsafe)
            throws DrainRefusedException {
        Predicate<BackendId> leaving = Set.copyOf(target.among(configuration.services()))::contains;
        try {
            for (ServiceName service : primaryTracker.offeredAmong(leaving)) {
                if (configuration
                        .services()
                        .service(service)
                        .filter(Service::namesPrimary)
                        .isEmpty()) {
                    continue;
                }
                Optional<String> fault = primaryTracker.move(service, leaving, forced, unsafe);
                if (fault.isPresent()) {
                    throw new DrainRefusedException(target, fault.get());
                }
                if (!latestPlan.await(change -> primaryTracker.isOfferedBeside(service, leaving), MAX_MOVE)) {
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
                drainManager.inForce().closures();
        MaintenancePageSettings ended =
                target instanceof DrainTarget.OfService named ? closures.get(named.service()) : null;
        boolean was = drainManager.remove(target);
        if (was) {
            closures.forEach((service, closure) -> {
                if (ended != null && closure.site().equals(ended.site())) {
                    drainManager.remove(new DrainTarget.OfService(service));
                }
            });
            if (ended != null) {
                openPorts(ended.site());
            }
            awaitNewPlan();
        }
        return was;
    }

    /**
     * Forgets the saved primary of the service. Blocks as {@link #drain} does.
     *
     * @return whether the service has one
     */
    public boolean forgetPrimary(ServiceName service) {
        boolean had = primaryTracker.forget(service);
        if (had) {
            awaitNewPlan();
        }
        return had;
    }

    /** Writes the proxies' files that carry the changed drains. Blocks. */
    public void renderDrains() {
        if (proxyFiles.carryDrains()) {
            render(false);
        }
    }

    /** Decides, tells the peers and plans, and waits at most two seconds, so that the operator's next query shows the change. */
    public void awaitNewPlan() {
        routing.decideNow();
        follower.onChange();
        latestPlan.expectNext();
        planner.replan();
        latestPlan.awaitExpected();
    }

    /** Ends the drains of the tcp services that were closed with the site. */
    private void openPorts(String site) {
        drainManager.inForce().all().stream()
                .filter(drain -> drain.purpose().equals(DrainPurpose.ofPort(site)))
                .forEach(drain -> drainManager.remove(drain.target()));
    }
}
