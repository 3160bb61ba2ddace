package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.cli.change.RedeployExposure.Unheld;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Replaces containers: drains them or holds their requests, runs the command, and waits for the new ones. A release that
 * fails is rolled back, or kept from the clients.
 */
final class Redeployment {

    /** What a shell reports for a command that Ctrl-C has ended. */
    static final int INTERRUPTED = 130;

    private static final int MAX_NAME = 255;

    private final Terminal terminal;
    private final SidecarClient sidecar;
    private final HostCommands host;
    private final RedeployLease lease;
    private final ReplacedContainers containers;
    private final RedeployAffectedBackends target;
    private final ClosedSites closed;
    private final Options options;
    private final RedeployScope scope;
    private final Optional<WayBack> wayBack;
    private final List<Unheld> unheld = new ArrayList<>();
    private final HeldRequests requests;
    private final RedeployDrains drains;
    private final String name;
    private List<ContainerRun> beside = List.of();
    private boolean begun;
    private boolean judged;
    private boolean rolledBack;

    /**
     * The options of a redeployment.
     *
     * @param typed the user's command
     * @param anyway whether to continue although some clients will find no backend
     * @param throughTraefik whether clients come through Traefik, by a file that Outrider writes
     * @param haproxy where the requests wait
     * @param deadline how long to wait for the new containers; its timeout also limits the wait for sessions to end
     */
    record Options(
            String typed,
            boolean anyway,
            boolean throughTraefik,
            ReadinessDeadline deadline,
            HeldRequests.Times hold,
            Endpoint haproxy) {}

    /** Prepares the redeployment. Nothing is changed until {@link #run} is called. */
    Redeployment(
            Terminal terminal,
            SidecarClient sidecar,
            HostCommands host,
            RedeployLease lease,
            RedeployScope scope,
            Optional<WayBack> wayBack,
            Options options) {
        this.terminal = terminal;
        this.sidecar = sidecar;
        this.host = host;
        this.lease = lease;
        this.scope = scope;
        this.wayBack = wayBack;
        this.containers = scope.containers();
        this.target = containers.target();
        this.closed = scope.closed();
        this.options = options;
        this.requests = new HeldRequests(terminal, lease, host, options.hold(), options.haproxy());
        this.drains = new RedeployDrains(terminal, sidecar, target, closed);
        this.name = target.titles(target.names());
    }

    /** Runs the redeployment and returns the exit code. */
    int run() throws Exception {
        try (CleanupShutdownHook shutdownHook = new CleanupShutdownHook()) {
            try {
                if (wayBack.isPresent()) {
                    wayBack.get().secure();
                }
                unheld.addAll(scope.unheld(lease));
                RedeployExposure exposure = scope.exposure(lease);
                drains.drain(scope.toDrain(), options)
                        .forEach(service -> unheld.add(exposure.ofService(service, "some sessions have not ended")));
                return replace();
            } catch (Exception failed) {
                // Clear the interrupt, which would close the connections that are still needed to talk to the sidecar.
                boolean interrupted = Thread.interrupted() || failed instanceof InterruptedException;
                leave();
                if (interrupted || shutdownHook.isStopRequested()) {
                    return INTERRUPTED;
                }
                throw failed;
            } finally {
                // After Ctrl-C the program ends with this block.
                lease.close();
                wayBack.ifPresent(images -> images.tidy(judged && !rolledBack));
            }
        }
    }

    private void leave() throws Exception {
        requests.release(Duration.ZERO);
        if (judged) {
            terminal.say("interrupted; the new container serves, and it is not known whether a request has failed");
        } else if (begun) {
            terminal.say(
                    terminal.bad("interrupted before the health of " + name + " was known. Docker finishes a stop that"
                            + " has begun, so its container may be down in a moment, and no request waits for it"));
            terminal.say("to finish the update, run: " + options.typed());
            drains.printStillDrained();
        } else {
            drains.undrain();
            terminal.say("the container was not changed");
        }
    }

    private int replace() throws Exception {
        RedeployFailedRequestsCheck requestsCheck = new RedeployFailedRequestsCheck(terminal, sidecar, lease, target);
        ReadinessWait readiness = new ReadinessWait(sidecar, containers, requests);
        List<ContainerRun> before = containers.now(List.of());
        beside = containers.beside(before);
        requests.hold(target, options.anyway());
        Deadline firstHalf = Deadline.after(requests.limit().dividedBy(2));
        terminal.say("$ " + options.typed());
        int exit = runCommand();
        if (exit != 0) {
            terminal.say(terminal.bad("the command failed with exit code " + exit));
        }
        drains.adoptLeftOut();
        Optional<ReadinessWait.Failure> failure = await(
                readiness,
                before,
                wayBack.isPresent() && requests.areHeld()
                        ? options.deadline().within(firstHalf.remaining())
                        : options.deadline());
        boolean good = failure.isEmpty() && letIn(requestsCheck, before);
        failure = failure.or(() -> readiness.crash(before));
        if (failure.isPresent()) {
            judged = false;
            recover(readiness, requestsCheck, before, failure.get());
        }
        return exit != 0 || (good && failure.isEmpty()) ? exit : BaseCommand.UNHEALTHY;
    }

    private int runCommand() throws IOException, InterruptedException {
        try {
            begun = true;
            return host.runCommand();
        } catch (IOException notStarted) {
            begun = false;
            throw notStarted;
        }
    }

    private Optional<ReadinessWait.Failure> await(
            ReadinessWait readiness, List<ContainerRun> before, ReadinessDeadline deadline) throws Exception {
        return ProgressSpinner.during(
                terminal, "waiting for " + name, () -> readiness.failure(before, deadline, wayBack.isPresent()));
    }

    /** Gives the containers their clients, and returns true if none has failed. */
    private boolean letIn(RedeployFailedRequestsCheck requestsCheck, List<ContainerRun> before) throws Exception {
        requestsCheck.containersAnswer();
        drains.undrain();
        drains.reopen();
        terminal.say(terminal.good(name
                + (name.contains(", ")
                        ? " answer" + (drains.wasOut() ? ", and are back" : "")
                        : " answers" + (drains.wasOut() ? ", and is back" : ""))));
        judged = true;
        requests.releaseInTurn();
        Set<String> ended = new ContainerChanges(before, containers.now(before)).ended();
        List<Unheld> hit = unheld.stream()
                .filter(clients -> before.isEmpty()
                        || clients.containers().isEmpty()
                        || !Collections.disjoint(clients.containers(), ended))
                .toList();
        Set<String> others = new ContainerChanges(beside, containers.beside(before)).ended();
        others.forEach(other -> terminal.say(terminal.bad("clients may have failed, since the command has replaced "
                + other + " too; leave out the name to cover the whole project")));
        hit.forEach(clients -> terminal.say(terminal.bad("clients may have failed, since " + clients.sentence())));
        return !requestsCheck.haveFailed(requests, drains.services(), closed::includes, ended, options.throughTraefik())
                && !requests.hasLostAny()
                && hit.isEmpty()
                && others.isEmpty();
    }

    private void recover(
            ReadinessWait readiness,
            RedeployFailedRequestsCheck requestsCheck,
            List<ContainerRun> before,
            ReadinessWait.Failure first)
            throws Exception {
        ContainerChanges changes = new ContainerChanges(before, containers.now(before));
        // The earlier images are no way back if they have failed too.
        boolean wasGood = target.leftOut().isEmpty() && closed.byBadRelease().isEmpty();
        Optional<ReadinessWait.Failure> failure = Optional.of(first);

        report(first);
        if (wayBack.isPresent()) {
            Set<String> suspects = new HashSet<>(RedeployAffectedBackends.containersOf(target.services().stream()));
            first.containers().forEach(container -> suspects.add(container.name()));
            if (rollBack(wasGood ? changes.toRestore(suspects) : List.of(), changes, first)) {
                failure = await(readiness, before, ReadinessDeadline.USUAL);
                if (failure.isEmpty()) {
                    var _ = letIn(requestsCheck, before);
                    terminal.say(
                            "the next 'up' starts the failed release again; correct the Compose file, or the image");
                    return;
                }
                report(failure.get());
            }
        }
        while (failure.isPresent()) {
            // Closing reloads HAProxy, so the sidecar first reads its counts.
            lease.renewNow();
            drains.keepOut(failure.get(), lease.held());
            failure = readiness.giveUp(failure.get()) ? await(readiness, before, options.deadline()) : Optional.empty();
            if (failure.isPresent()) {
                report(failure.get());
            }
        }
        drains.undrain();
        drains.reopen();
        requests.releaseInTurn();
        terminal.say("to roll back, undo your change"
                + (wasGood ? changes.earlierImages() : "")
                + (drains.keepsAnyOut() ? ", and repeat this command" : ", and run: " + options.typed()));
    }

    private void report(ReadinessWait.Failure failure) throws IOException, InterruptedException {
        terminal.say(terminal.bad(
                failure.services().isEmpty()
                        ? "the release has failed: " + failure.fault()
                        : target.titles(failure.services()) + " does not answer after "
                                + failure.waited().toSeconds() + " s: " + failure.fault()));
        for (ContainerRun container : failure.containers()) {
            terminal.say("the last log lines of " + PrintableText.line(container.name(), MAX_NAME) + ":");
            host.printLog(container);
        }
    }

    /** Starts these earlier containers again while requests wait, and returns true if Docker has done so. */
    private boolean rollBack(List<ContainerRun> earlier, ContainerChanges changes, ReadinessWait.Failure failure)
            throws Exception {
        if (earlier.isEmpty()) {
            terminal.say("no container has a good predecessor to roll back to");
            return false;
        }
        rolledBack = true;
        requests.hold(target, true);
        earlier.forEach(old -> terminal.say("rolling " + old.container().name() + " back to " + changes.imageOf(old)));
        try {
            wayBack.orElseThrow().restore(earlier, changes.inTheWayOf(earlier, failure.containers()));
            return true;
        } catch (IOException refused) {
            terminal.say(terminal.bad("the rollback has failed: " + refused.getMessage()));
            return false;
        }
    }
}
