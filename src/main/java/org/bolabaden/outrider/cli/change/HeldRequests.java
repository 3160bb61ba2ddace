package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.redeploy.RedeploysResource;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Holds and releases the requests of a redeploy's sites that have no other copy, and tells the operator what became of
 * them.
 */
final class HeldRequests {

    private final Terminal terminal;
    private final RedeployLease lease;
    private final HostCommands host;
    private final Times times;
    private final Endpoint haproxy;
    // This connection outlasts a reload of HAProxy, as the waiting requests do, and ends with them if HAProxy does.
    private Optional<SocketChannel> witness = Optional.empty();
    private final Set<String> healthy = new HashSet<>();
    private boolean holding;
    private boolean lost;
    private Map<String, Long> unfinished = Map.of();
    private Map<String, LocalCopies.Tally> atRelease = Map.of();

    /**
     * The times of a hold.
     *
     * @param limit how long a request may wait
     * @param finish how long the running requests may take
     */
    record Times(Duration limit, Duration finish) {

        /** The limit outlasts Docker's first health check, and has room for a rollback. */
        static final Times USUAL = new Times(Duration.ofMinutes(1), Duration.ofSeconds(10));

        /** Returns the times for {@code --hold}. */
        static Times of(Duration limit) {
            return new Times(
                    SiteHold.Limit.require(limit), Collections.max(List.of(limit.dividedBy(3), Duration.ofSeconds(1))));
        }
    }

    HeldRequests(Terminal terminal, RedeployLease lease, HostCommands host, Times times, Endpoint haproxy) {
        this.haproxy = haproxy;
        this.terminal = terminal;
        this.lease = lease;
        this.host = host;
        this.times = times;
    }

    /**
     * Has new requests wait, and lets the running ones finish.
     *
     * @param anyway whether to go on if the proxies do not follow
     */
    void hold(RedeployAffectedBackends target, boolean anyway) throws Exception {
        if (lease.held().isEmpty() || holding) {
            return;
        }
        try {
            unfinished = ProgressSpinner.during(
                    terminal, "waiting for running requests to end", () -> lease.hold(times.limit(), times.finish()));
            holding = true;
            witness = connect();
            terminal.say("there is no other copy of " + target.titles(lease.held()) + "; its requests wait for up to "
                    + DurationText.of(times.limit()));
            if (!unfinished.isEmpty()) {
                terminal.say(count(Collections.max(unfinished.values()))
                        + " did not finish in time, and will end with the old container");
            }
        } catch (SidecarClient.RefusedException refused) {
            if (!anyway) {
                throw refused;
            }
            lost = true;
            terminal.say(refused.getMessage() + "; requests may fail; continuing because of --anyway");
        }
    }

    private Optional<SocketChannel> connect() {
        try {
            SocketChannel channel = SocketChannel.open(new InetSocketAddress(haproxy.host(), haproxy.port()));
            channel.configureBlocking(false);
            return Optional.of(channel);
        } catch (IOException inAnotherNetwork) {
            return Optional.empty();
        }
    }

    /**
     * Returns true if a starting container's health check passes. Docker first runs it after a whole interval, which is too
     * long while requests wait.
     */
    boolean passesEarly(ContainerRun container) throws InterruptedException {
        if (holding
                && !healthy.contains(container.id())
                && (container.healthCheck().isEmpty() || host.passesHealthCheck(container))) {
            healthy.add(container.id());
            lease.passedEarly(container.id());
        }
        return healthy.contains(container.id());
    }

    /** Lets the waiting requests go on, no faster than their site's rate limit passes them, and waits for their answers. */
    void releaseInTurn() throws Exception {
        try {
            while (holding && ProgressSpinner.during(terminal, "releasing the requests", lease::pace) > 0) {
                lease.renewNow();
            }
        } catch (IOException ended) {
            lost = true;
        }
        release(times.limit());
    }

    /** Lets all waiting requests go on, and waits that long for their answers. */
    void release(Duration patience) throws Exception {
        if (!holding) {
            return;
        }
        holding = false;
        try {
            RedeploysResource.HoldResult result =
                    ProgressSpinner.during(terminal, "waiting for their answers", () -> answered(patience));
            atRelease = result.tallies();
            terminal.say(waited(result));
            long unserved = result.failed() + result.open() - result.turnedAway();
            lose(
                    result.turnedAway(),
                    "got the maintenance page, since no container answered within " + DurationText.of(times.limit())
                            + " (--hold), or more than " + SiteHold.MAX_WAITING + " waited");
            lose(unserved, "got an error or no answer, or lost the client while waiting");
        } catch (IOException ended) {
            lost = true;
            terminal.say(terminal.bad(ended.getMessage() + "; requests may have failed"));
        }
    }

    private RedeploysResource.HoldResult answered(Duration patience) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(patience);
        RedeploysResource.HoldResult result = lease.release();
        while (result.open() > 0 && !deadline.hasPassed()) {
            Thread.sleep(ReadinessWait.POLL);
            result = lease.release();
        }
        if (witness.isPresent()) {
            try (SocketChannel channel = witness.get()) {
                if (channel.read(ByteBuffer.allocate(1)) != 0) {
                    throw new IOException("HAProxy has restarted");
                }
            }
        }
        return result;
    }

    private void lose(long requests, String how) {
        if (requests > 0) {
            lost = true;
            terminal.say(terminal.bad(count(requests) + " " + how));
        }
    }

    private static String waited(RedeploysResource.HoldResult result) {
        return result.waited() == 0
                ? "no request had to wait"
                : count(result.waited()) + " waited, the longest for " + result.longestMs() / 1_000 + "."
                        + result.longestMs() % 1_000 / 100 + " s";
    }

    static String count(long requests) {
        return requests + (requests == 1 ? " request" : " requests");
    }

    /** Returns true if the hold itself has failed a client, or may have. */
    boolean hasLostAny() {
        return lost;
    }

    /** Returns how many requests of each service were still running when the command began. */
    Map<String, Long> unfinished() {
        return unfinished;
    }

    /** Returns what Traefik had counted for each service whose requests have waited, when they went on. */
    Map<String, LocalCopies.Tally> atRelease() {
        return atRelease;
    }

    boolean areHeld() {
        return holding;
    }

    Duration limit() {
        return times.limit();
    }
}
