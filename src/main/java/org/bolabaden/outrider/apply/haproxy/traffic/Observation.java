package org.bolabaden.outrider.apply.haproxy.traffic;

import com.fasterxml.jackson.annotation.JsonValue;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * A time in which an observing Outrider would have kept clients from a server, and what HAProxy counted there meanwhile.
 *
 * @param server {@code backend/server}
 * @param seconds how long it lasted; for an outage, how far Outrider was ahead of HAProxy
 * @param requests those that HAProxy sent to the server; connections in mode tcp
 * @param retries one request can have several
 * @param latencyMs the server's mean response time during a slow spell
 * @param othersLatencyMs the same for the backend's other servers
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
        String why)
        implements SkipIfInvalidRecord {
    /** What Outrider would have done, and whether HAProxy agreed. */
    @RegisterForReflection
    public enum Finding implements LowerCaseEnum {
        /** HAProxy took the server out. */
        OUTAGE,
        /** Outrider would have taken the server out, and HAProxy has not. */
        UNCONFIRMED,
        /** Outrider would have lowered the server's weight. */
        SLOW;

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
                finding, progress, server, began, seconds, requests, failed, retries, latencyMs, othersLatencyMs, why);
    }

    public Observation interrupted() {
        return as(kind, Progress.INTERRUPTED);
    }

    /** Returns what identifies it while its figures grow. */
    public String key() {
        return server + " " + began;
    }

    public Instant until() {
        return began.plusMillis(Math.round(seconds * 1e3));
    }
}
