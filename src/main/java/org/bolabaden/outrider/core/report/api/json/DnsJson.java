package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** This node's public DNS records as JSON. This is public API: change it only on purpose. */
@RegisterForReflection
public final class DnsJson {
    private DnsJson() {}

    /**
     * A summary of the state of this node's DNS records.
     *
     * @param status {@code ok}, {@code starting}, {@code failing} or {@code degraded}
     * @param reason what is wrong; absent: nothing
     */
    public record Summary(String status, Optional<String> reason) {}

    /**
     * This node's public DNS records.
     *
     * @param status {@code ok}, {@code starting}, {@code failing} or {@code degraded}
     * @param provider the host of the zone
     * @param records the sets of records that this node has a part in
     * @param looked when the zone was last read; absent: not yet
     * @param lastChange the last change of the zone by this node since its start
     * @param error why the zone cannot be read or updated
     * @param edge why this node's own proxies are considered dead
     */
    public record Dns(
            String status,
            String provider,
            List<RecordSet> records,
            Optional<Instant> looked,
            Optional<LastChange> lastChange,
            Optional<Trouble> error,
            Optional<String> edge) {}

    /**
     * All DNS records of one name and type.
     *
     * @param state the state of this node's record: {@code published}, {@code withdrawn}, {@code last},
     *     {@code waiting}, {@code changing}, {@code refused} or {@code unknown}
     * @param wanted the address that this node's record should have; absent if there should be no record, or the
     *     address is unknown
     * @param next the next changes
     * @param observed the records that the zone had
     */
    public record RecordSet(
            String name,
            String type,
            String state,
            String reason,
            Optional<String> wanted,
            List<String> next,
            List<Observed> observed) {}

    /**
     * One DNS record in the zone.
     *
     * @param node the record's owner according to its mark; absent if it has no mark
     * @param leaving whether it is about to be removed
     */
    public record Observed(String address, Optional<String> node, boolean leaving, int ttl, boolean proxied) {}

    public record LastChange(Instant at, String change, String reason) {}

    public record Trouble(Instant since, String reason) {}
}
