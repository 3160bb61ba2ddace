package org.bolabaden.outrider.core.config.load.services;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.load.checks.RedisCheckSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Describes the keys of a tcp service about its primary: how the primary is determined, and whether the replicas form a
 * read pool.
 */
final class RedisPrimarySchema {
    static final Key<DecodedValuesByKey> SENTINEL = Key.optional(
            "sentinel",
            SentinelSchema.SCHEMA,
            "The Redis Sentinels that decide which backend is the primary. It alone gets sessions.");
    static final Key<Choice> PRIMARY = Key.optional(
            "primary",
            ScalarSchema.text(
                    "a primary",
                    "the word role, or the host or host:port of a backend",
                    RedisPrimarySchema::choice,
                    schema -> schema.put(
                            "pattern", "^(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.-]+)(:[0-9]{1,5})?$|^[0-9A-Fa-f:.]+$")),
            "Without Sentinel: the primary's host, or `role` to use the backend whose ROLE is master.");
    static final Key<Integer> PORT =
            Key.required("port", ScalarSchemas.PORT, "The port that HAProxy binds for the replicas on every node.");
    static final Key<Duration> MAX_LAG = Key.optional(
            "max_lag",
            RedisCheckSchema.LAG,
            "Take a replica out if it has not heard from its primary for longer than this."
                    + " Default: no limit while its link is up."
                    + " Less than 10 s needs a shorter repl-ping-replica-period.");
    static final Key<DecodedValuesByKey> READ_POOL = Key.optional(
            "read_pool",
            FixedKeyMappingSchema.of("a mapping with port", List.of(PORT, MAX_LAG), mapping -> mapping),
            "A second service, NAME-ro, with the replicas. While none is up, the primary answers.");

    private RedisPrimarySchema() {}

    /**
     * The value of {@code primary:}, which names a backend or is {@link #ROLE}.
     *
     * @param host the host as it is written
     * @param port empty if the host alone identifies the backend
     */
    record Choice(String host, Optional<Integer> port) {
        /** The primary is the backend that answers {@code ROLE} with master. */
        static final Choice ROLE = new Choice("role", Optional.empty());

        boolean names(Endpoint backend) {
            return NodeLookup.lower(host).equals(NodeLookup.lower(backend.host()))
                    && port.map(written -> written == backend.port()).orElse(true);
        }

        @Override
        public String toString() {
            return port.map(known -> new Endpoint(host, known).toString()).orElse(host);
        }
    }

    /** Reports keys about the primary that do not go together. */
    static void verify(DecodedMapping mapping) {
        if (mapping.has(SENTINEL) && mapping.has(PRIMARY)) {
            mapping.error("has both 'sentinel' and 'primary', expected one of them");
        }
        if (!mapping.has(SENTINEL) && !mapping.has(PRIMARY)) {
            mapping.error(READ_POOL, "the service has no primary, expected sentinel or primary beside it");
        }
    }

    private static Optional<Choice> choice(String text) {
        return HostName.isValid(text)
                ? Optional.of(new Choice(text, Optional.empty()))
                : ScalarSchemas.ENDPOINT.parse(text).map(at -> new Choice(at.host(), Optional.of(at.port())));
    }
}
