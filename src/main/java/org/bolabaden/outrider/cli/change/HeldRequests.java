package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.config.registry.yaml.DurationText;
import org.bolabaden.outrider.health.drain.SiteHold;
import org.bolabaden.outrider.report.api.RedeploysResource;

/**
 * Holds and releases the requests of a redeploy's sites that have no other copy, and tells the operator what became of
 * them.
 */
final class HeldRequests {
    private final Terminal terminal;
    private final RedeployLease lease;
    private final Duration limit;
    private boolean holding;
    private boolean complete;

    HeldRequests(Terminal terminal, RedeployLease lease, Duration limit) {
        this.terminal = terminal;
        this.lease = lease;
        this.limit = limit;
        this.complete = lease.notHeld().isEmpty();
    }

    /**
     * Has new requests wait, and lets the running ones finish.
     *
     * @param anyway whether to go on if the proxies do not follow
     */
    void hold(boolean anyway) throws Exception {
        if (lease.held().isEmpty()) {
            return;
        }
        try {
            long running =
                    ProgressSpinner.during(terminal, "waiting for running requests to end", () -> lease.hold(limit));
            holding = true;
            terminal.say("there is no other copy of " + String.join(", ", lease.held())
                    + "; its requests wait for up to " + DurationText.of(limit));
            if (running > 0) {
                complete = false;
                terminal.say(count(running) + " did not finish in time, and will end with the old container");
            }
        } catch (SidecarClient.RefusedException refused) {
            if (!anyway) {
                throw refused;
            }
            complete = false;
            terminal.say(refused.getMessage() + "; continuing because of --anyway");
        }
    }

    /** Lets the waiting requests go on. */
    void release() {
        if (!holding) {
            return;
        }
        holding = false;
        try {
            RedeploysResource.HoldResult result = lease.release();
            terminal.say(waited(result));
            if (result.turnedAway() > 0) {
                terminal.say(terminal.doubtful(count(result.turnedAway())
                        + " got the maintenance page, past the limit of " + DurationText.of(limit) + " (--hold) or of "
                        + SiteHold.MAX_WAITING + " waiting requests"));
            }
        } catch (IOException ended) {
            complete = false;
            terminal.say(terminal.doubtful(ended.getMessage() + "; requests may have failed"));
        }
    }

    private static String waited(RedeploysResource.HoldResult result) {
        return result.waited() == 0
                ? "no request had to wait"
                : count(result.waited()) + " waited, the longest for " + result.longestMs() / 1_000 + "."
                        + result.longestMs() % 1_000 / 100 + " s";
    }

    private static String count(long requests) {
        return requests + (requests == 1 ? " request" : " requests");
    }

    /**
     * Returns true unless the replacement itself may have failed requests, which then say nothing of the new release.
     */
    boolean protectedAll() {
        return complete;
    }

    /** Gives the redeploy's lock back. */
    void close() {
        lease.close();
    }

    boolean areHeld() {
        return !lease.held().isEmpty();
    }

    /**
     * Returns the sites to keep closed after a bad release. Closing reloads HAProxy, so the sidecar first reads its
     * counts.
     */
    List<String> toClose() {
        lease.renewNow();
        return lease.closable();
    }
}
