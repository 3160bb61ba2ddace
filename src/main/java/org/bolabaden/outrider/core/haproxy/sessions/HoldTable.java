package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/**
 * HAProxy's stick table of the holds, which the built-in template defines. A hold's entry has its lease, as the second
 * at which HAProxy lets its requests go on. So a release needs no reload, and a hold that is not renewed ends without
 * Outrider.
 */
public record HoldTable(RuntimeSocket socket) {
    private static final String TABLE = "table " + HopBackendNames.HOLD;
    private static final Pattern BEFORE_PAUSE = Pattern.compile("(2[.][0-9]+|3[.][01])(?![0-9])");
    // The template takes 0 for an entry that a reload has lost.
    private static final long LONG_AGO = 1;

    /**
     * What has happened to the requests of a hold.
     *
     * @param waited how many have had to wait
     * @param turnedAway how many have got the maintenance page
     * @param failed how many have ended without an answer, or with a server error
     * @param open how many more may still be without an answer
     */
    public record Counts(long waited, Duration maxWait, long turnedAway, long failed, long open) {
        public static final Counts NONE = new Counts(0, Duration.ZERO, 0, 0, 0);

        /** Returns the later counts, of which a reload has taken none back. */
        public Counts orMore(Counts other) {
            return new Counts(
                    Math.max(waited, other.waited),
                    Collections.max(List.of(maxWait, other.maxWait)),
                    Math.max(turnedAway, other.turnedAway),
                    Math.max(failed, other.failed),
                    other.open);
        }
    }

    /** Returns HAProxy's version if it lacks the action {@code pause}. */
    public Optional<String> tooOld() throws IOException {
        Matcher version = BEFORE_PAUSE.matcher(socket.request("show version").strip());
        return version.lookingAt() ? Optional.of(version.group()) : Optional.empty();
    }

    /** Returns true if the running HAProxy has the table. */
    public boolean exists() throws IOException {
        return socket.request("show table").contains("table: " + HopBackendNames.HOLD + ",");
    }

    public void keep(String hold, Instant until) throws IOException {
        lease(hold, until.getEpochSecond());
    }

    public void release(String hold) throws IOException {
        lease(hold, LONG_AGO);
    }

    private void lease(String hold, long second) throws IOException {
        String refusal = socket.request("set " + TABLE + " key " + hold + " data.gpt0 " + second)
                .strip();
        if (!refusal.isEmpty()) {
            throw new IOException("HAProxy refuses to change its " + TABLE + ": " + refusal);
        }
    }

    /** Returns the counts since HAProxy's last reload, at which the waiting requests were counted anew. */
    public Counts counts(String hold) throws IOException {
        String entry = socket.request("show " + TABLE + " key " + hold);
        String maxWait = socket.request("show " + TABLE + " key " + hold + ":longest");
        long unserved = field(entry, "gpc2") - field(entry, "gpc4");
        long open = Math.min(unserved, field(entry, "conn_cur"));
        return new Counts(
                field(entry, "gpc0"),
                Duration.ofMillis(field(maxWait, "gpt0")),
                field(entry, "gpc1"),
                unserved - open,
                open);
    }

    /** Returns false if the present worker has not heard of the release. */
    public boolean isReleased(String hold) throws IOException {
        return field(socket.request("show " + TABLE + " key " + hold), "gpt0") == LONG_AGO;
    }

    /** Returns how many released requests still wait for their turn under a rate limit. */
    public long queued(String hold) throws IOException {
        String entry = socket.request("show " + TABLE + " key " + hold + ":longest");
        return field(entry, "gpc0") - field(entry, "gpc1");
    }

    private static long field(String entry, String name) {
        Matcher value = Pattern.compile(" " + name + "=([0-9]{1,10})").matcher(entry);
        return value.find() ? Long.parseLong(value.group(1)) : 0;
    }
}
