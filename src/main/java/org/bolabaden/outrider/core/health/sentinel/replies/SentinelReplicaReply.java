package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A replica as one Sentinel sees it, from its response to {@code SENTINEL REPLICAS}. Pure.
 *
 * @param flaw why that Sentinel would not promote it; empty if it would
 */
public record SentinelReplicaReply(Endpoint address, Optional<Flaw> flaw) {

    // Sentinel passes over a replica that lost its link more than this many times down-after-milliseconds before the
    // primary failed.
    private static final int STALE_AFTER = 10;
    // Sentinel asks for INFO every 10 s, and passes over a replica that has missed three responses.
    private static final long INFO_VALID_MILLIS = 30_000;

    /** The reasons for which Sentinel passes a replica over. */
    public enum Flaw {
        DOWN("is down"),
        NO_PRIORITY("has replica-priority 0"),
        STALE("had lost its link long before the primary failed"),
        NO_INFO("does not answer INFO");

        private final String words;

        Flaw(String words) {
            this.words = words;
        }
    }

    /**
     * Reads one entry; empty if it has no address.
     *
     * @param master the fields of {@code SENTINEL MASTER}
     */
    public static Optional<SentinelReplicaReply> parse(Map<String, String> fields, Map<String, String> master) {
        return ReplyParser.address(fields).map(address -> new SentinelReplicaReply(address, flawOf(fields, master)));
    }

    private static Optional<Flaw> flawOf(Map<String, String> fields, Map<String, String> master) {
        if (fields.getOrDefault("flags", "").contains("s_down")) {
            return Optional.of(Flaw.DOWN);
        }
        if ("0".equals(fields.get("slave-priority"))) {
            return Optional.of(Flaw.NO_PRIORITY);
        }
        long unlinked = ReplyParser.number(fields, "master-link-down-time") - ReplyParser.number(master, "s-down-time");
        if (unlinked / STALE_AFTER > ReplyParser.number(master, "down-after-milliseconds")) {
            return Optional.of(Flaw.STALE);
        }
        boolean uninformed =
                "".equals(fields.get("runid")) || ReplyParser.number(fields, "info-refresh") > INFO_VALID_MILLIS;
        return uninformed ? Optional.of(Flaw.NO_INFO) : Optional.empty();
    }

    public boolean has(Flaw expected) {
        return flaw.equals(Optional.of(expected));
    }

    /** Says in a clause whether the replica can be promoted. */
    public String sentence() {
        return address + " " + flaw.map(one -> one.words).orElse("is fit");
    }
}
