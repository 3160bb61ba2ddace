package org.bolabaden.outrider.core.haproxy.traffic;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.LoweredWeight;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * A time in which an observing Outrider would have kept clients from a server, and what HAProxy counted there
 * meanwhile.
 *
 * @param server {@code backend/server}
 * @param seconds how long it lasted; for an outage, how far Outrider was ahead of HAProxy
 * @param requests those that HAProxy sent to the server; connections in mode tcp
 * @param retries one request can have several
 * @param latencyMs the server's mean response time during a slow spell
 * @param othersLatencyMs the same for the backend's other servers
 * @param action what Outrider would have done; absent if HAProxy was first
 * @param weights the lowest weight that Outrider would have set
 * @param othersRequests those that HAProxy sent to the backend's other servers meanwhile
 */
@RegisterForReflection
public record Observation(
        Finding kind,
        Progress state,
        String server,
        Instant began,
        double seconds,
        long requests,
        long failed,
        long retries,
        Optional<Long> latencyMs,
        Optional<Long> othersLatencyMs,
        String why,
        Optional<WithheldAction> action,
        Optional<LoweredWeight> weights,
        Optional<Long> othersRequests)
        implements SkipIfInvalidRecord {
    // Earlier releases stored this text, which is untrue of a backend that is only watched.
    private static final String HAPROXY_WAS_FIRST = "HAProxy was first";
    private static final String BY_HAPROXY = "HAProxy took it out, and Outrider would not have done so sooner";

    /** Finds the action of an entry that an earlier release has stored without one. */
    public Observation {
        if (action.isEmpty() && kind != Finding.UNREAD && !why.equals(HAPROXY_WAS_FIRST) && !why.equals(BY_HAPROXY)) {
            action = Optional.of(
                    kind == Finding.SLOW
                            ? WithheldAction.WEIGHTS
                            : why.startsWith("ejected") ? WithheldAction.EJECT : WithheldAction.MARK_DOWN);
        }
    }

    /** Returns an outage that HAProxy found before Outrider did. */
    static Observation foundByHaproxy(String server, Instant at) {
        return new Observation(
                Finding.OUTAGE,
                Progress.ENDED,
                server,
                at.truncatedTo(ChronoUnit.MILLIS),
                0,
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                BY_HAPROXY,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a time in which the socket could not be read, and that has lasted until now. */
    static Observation unread(Instant began, Instant now, String why) {
        return new Observation(
                Finding.UNREAD,
                Progress.ONGOING,
                "",
                began.truncatedTo(ChronoUnit.MILLIS),
                Duration.between(began, now).toMillis() / 1e3,
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                why,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** What Outrider would have done, and whether HAProxy agreed. */
    @RegisterForReflection
    public enum Finding implements LowerCaseEnum {
        /** HAProxy took the server out. */
        OUTAGE,
        /** Outrider would have taken the server out, and HAProxy has not. */
        UNCONFIRMED,
        /** Outrider would have lowered the server's weight. */
        SLOW,
        /** Outrider could not read HAProxy's socket, and saw no server. */
        UNREAD;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    /** Whether the figures are final. */
    @RegisterForReflection
    public enum Progress implements LowerCaseEnum {
        ONGOING,
        ENDED,
        /** Outrider stopped, or could no longer read the server's counters. */
        INTERRUPTED;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    public Observation as(Finding finding, Progress progress) {
        return new Observation(
                finding,
                progress,
                server,
                began,
                seconds,
                requests,
                failed,
                retries,
                latencyMs,
                othersLatencyMs,
                why,
                action,
                weights,
                othersRequests);
    }

    public Observation interrupted() {
        return as(kind, Progress.INTERRUPTED);
    }

    /** Returns what identifies it while its figures grow. */
    public String key() {
        return server + " " + began;
    }

    /** Returns the name of the server's backend in HAProxy. */
    public String backend() {
        return backendOf(server);
    }

    static String backendOf(String server) {
        return server.substring(0, Math.max(0, server.indexOf('/')));
    }

    /** Returns true if the server would have lost weight for its latency, and not for errors. */
    @JsonIgnore
    public boolean isForLatency() {
        return kind == Finding.SLOW && latencyMs.isPresent();
    }

    public Instant until() {
        return began.plusMillis(Math.round(seconds * 1e3));
    }
}
