package org.bolabaden.outrider.core.config.load.services;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/**
 * A decoded service, without the parts that depend on other files or on this node.
 *
 * @param port the port that the proxies bind; empty if clients find the service by host name
 * @param keys the keys under the service's name; for a read pool, those of the service with the primary
 * @param readsOf set for a read pool of another service's replicas; empty for an ordinary service
 */
public record DecodedServiceEntry(
        ValueWithPosition<ServiceName> name,
        RegistrySection section,
        Optional<ValueWithPosition<Integer>> port,
        DecodedValuesByKey keys,
        Optional<ReadsOf> readsOf) {
    /**
     * The origin of a read pool.
     *
     * @param service the service whose replicas form the pool; it precedes the pool in the list of services
     * @param maxLag how long a replica may go without contact to its primary; empty for no limit
     */
    record ReadsOf(ServiceName service, Optional<Duration> maxLag) {}

    OptionalInt boundPort() {
        return port.map(bound -> OptionalInt.of(bound.value())).orElse(OptionalInt.empty());
    }
}
