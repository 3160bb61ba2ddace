package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.docker.ContainerListServer;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.docker.ListedContainer;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.RefusedContainers;
import org.bolabaden.outrider.features.fleet.holders.HolderAdmission;
import org.bolabaden.outrider.features.fleet.routing.services.ContainerAdmission;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Keeps the {@link DockerFilter}'s list of refused containers up to date.
 *
 * <p>Traefik lists the containers after each event of Docker's, and then inspects those of that list. This class answers
 * the request for the list, and judges it first, so no container starts between the verdict and Traefik's reading. If a
 * verdict changes without an event, Traefik is made to list again.
 */
final class DockerFilterUpdater implements AutoCloseable {
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration UNTIL_WOKEN = Duration.ofDays(1);

    /**
     * After a boot Traefik's list waits this long at most for the peers' first answers. A container that is admitted
     * later costs Traefik's backoff and a second reading of all.
     */
    private static final Duration FOR_THE_PEERS = Duration.ofSeconds(10);

    private static final Duration GLANCE = Duration.ofMillis(10);
    private static final int REPORTED_AT = 3;

    private final DockerFilter filter;
    private final Supplier<RoutingDecision> routing;
    private final BootConfirmation boot;
    private final FleetRoutingInputSources sources;
    private final EventSink events;
    private final PeriodicWorker worker;
    private final ContainerAdmission admission = new ContainerAdmission();

    private volatile Optional<ContainerListServer> server = Optional.empty();

    private volatile Optional<Cause> fault = Optional.empty();
    private final Deadline heldUntil = Deadline.after(FOR_THE_PEERS);

    // The fields below are guarded by this object's lock.
    private Optional<List<ListedContainer>> listed = Optional.empty();
    private Optional<ContainerStates> listedBeside = Optional.empty();
    private final KeyedMemoizer<String, ContainerStates.Requester> requesters = new KeyedMemoizer<>();
    private RefusedContainers inForce;
    private RefusedContainers seenByTraefik;

    private boolean loaded;
    private boolean asked;
    private int failures;

    DockerFilterUpdater(
            DockerFilter filter,
            Supplier<RoutingDecision> routing,
            BootConfirmation boot,
            FleetRoutingInputSources sources,
            EventSink events) {
        this.filter = filter;
        this.routing = routing;
        this.boot = boot;
        this.sources = sources;
        this.events = events;
        this.inForce = filter.saved();
        this.seenByTraefik = inForce;
        this.worker =
                new PeriodicWorker("docker-filter", MAX_ITERATION, RETRY, Duration.ZERO, this::iterate, this::report);
    }

    PeriodicWorker worker() {
        return worker;
    }

    /** Has the containers judged again if the new decision may change the verdict. Never blocks. */
    void follow(RoutingDecision before, RoutingDecision now) {
        if (!before.previous().holders.holders().equals(now.previous().holders.holders())
                || !before.previous()
                        .holders
                        .stored()
                        .equals(now.previous().holders.stored())
                || !traefik(before).equals(traefik(now))
                || !docker(before).equals(docker(now))) {
            worker.wake();
        }
    }

    private synchronized Duration iterate() {
        try {
            if (server.isEmpty()) {
                server = Optional.of(new ContainerListServer(filter, this::answer));
            }
            // A loaded map would end the filter's own wait, and admit the holders of before the boot.
            if (awaitsPeers()) {
                return RETRY;
            }
            RoutingDecision decision = routing.get();
            // A new process leaves the routers that serve alone until it knows them.
            if (docker(decision).isPresent() && (asked || traefik(decision).isPresent())) {
                Optional<ContainerStates> states = docker(decision).flatMap(LocalPublishedServices::states);
                if (isOutdated(states)) {
                    if (!listAgain()) {
                        return RETRY;
                    }
                    listedBeside = states;
                }
                judge(decision);
            }
            boolean behind = isTraefikBehind() && load();
            if (behind) {
                filter.endTraefiksEvents();
            } else if (!loaded) {
                load();
            }
            save(decision);
            failures = 0;
            fault = Optional.empty();
            // Traefik has no stream to end while it reads the containers.
            return behind ? RETRY : UNTIL_WOKEN;
        } catch (IOException failed) {
            fail(failed);
            return RETRY;
        }
    }

    /** Returns false if Docker does not answer, which its watcher reports. */
    private boolean listAgain() {
        try {
            listed = Optional.of(sources.docker.listNow(requesters).containers());
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    /** Traefik does not list the containers when one is removed or renamed. */
    private boolean isOutdated(Optional<ContainerStates> states) {
        if (listed.isEmpty() || states.isEmpty()) {
            return listed.isEmpty();
        }
        Set<String> names = states.get().requesters().all().stream()
                .map(one -> one.state().container())
                .collect(Collectors.toSet());
        return !states.equals(listedBeside)
                && (!inForce.equals(RefusedContainers.NONE)
                        || !names.equals(
                                listed.get().stream().map(ListedContainer::name).collect(Collectors.toSet())));
    }

    private boolean isTraefikBehind() {
        return listed.stream()
                .flatMap(List::stream)
                .anyMatch(container -> container.runs() && !inForce.treatsAlike(seenByTraefik, container));
    }

    private void answer(ContainerListServer.Response response) {
        while (awaitsPeers()) {
            LockSupport.parkNanos(GLANCE.toNanos());
        }
        synchronized (this) {
            try {
                asked = true;
                boolean behind = isTraefikBehind();
                DockerContainerWatcher.Listing listing = sources.docker.listNow(requesters);
                listed = Optional.of(listing.containers());
                RoutingDecision decision = routing.get();
                listedBeside = docker(decision).flatMap(LocalPublishedServices::states);
                judge(decision);
                load();
                response.send(JsonTrees.bytes(listing.json()));
                seenByTraefik = inForce;
                if (behind) {
                    sources.poller.expectChange();
                }
            } catch (IOException unanswered) {
                // Docker answers in this process's place, perhaps with containers that were not judged.
                listed = Optional.empty();
                loaded = false;
            } catch (RuntimeException bug) {
                report(bug);
            }
        }
        worker.wake();
    }

    private boolean awaitsPeers() {
        return !heldUntil.hasPassed()
                && holders(routing.get())
                        .filter(HolderAdmission::awaitsFirstAnswers)
                        .isPresent();
    }

    private void judge(RoutingDecision decision) {
        holders(decision).ifPresent(holders -> {
            ContainerAdmission.Known known = new ContainerAdmission.Known(
                    holders,
                    traefik(decision).orElse(TraefikConfig.EMPTY),
                    docker(decision).map(LocalPublishedServices::running).orElse(List.of()),
                    decision.discovered().orElseThrow().input().configured().registry());
            RefusedContainers next =
                    admission.judge(listed.orElse(List.of()), known).withHealthy(sources.docker.healthyEarly());
            loaded &= next.equals(inForce);
            inForce = next;
        });
    }

    /** Returns false if the filter does not run. It reads the file at its start. */
    private boolean load() throws IOException {
        boolean runs = filter.load(inForce);
        loaded = true;
        return runs;
    }

    private void save(RoutingDecision decision) throws IOException {
        filter.save(
                inForce, holders(decision).filter(HolderAdmission::mayLoseAHost).isPresent());
    }

    private void fail(IOException failed) {
        if (++failures == REPORTED_AT) {
            fault = Optional.of(Cause.of(
                    CauseKind.PART,
                    "docker filter",
                    "the Docker filter cannot be told which containers are refused",
                    failed.getMessage() + "; a second copy may get clients",
                    "Make room in " + filter.directory() + ", or run bootstrap.sh, which repairs it."));
        }
    }

    /** Returns the fault that lasts until the filter has the present list. */
    Optional<Cause> fault() {
        return fault;
    }

    private void report(Throwable bug) {
        events.emit(Event.error("discovery_fault").reason(bug.toString()));
    }

    private Optional<HolderAdmission> holders(RoutingDecision decision) {
        HolderState state = decision.previous().holders;
        return state.step().map(step -> new HolderAdmission(boot.appliedTo(step), state.holders()));
    }

    private static Optional<TraefikConfig> traefik(RoutingDecision decision) {
        return decision.discovered().flatMap(now -> now.input().own().traefik()).map(TraefikPollResult::config);
    }

    private static Optional<LocalPublishedServices> docker(RoutingDecision decision) {
        return decision.discovered().flatMap(now -> now.input().own().docker());
    }

    @Override
    public void close() {
        worker.close();
        server.ifPresent(ContainerListServer::close);
    }
}
