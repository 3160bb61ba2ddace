package org.bolabaden.outrider.core.report.api.json;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;

/**
 * What is known of a backend beyond its checks and its plan.
 *
 * @param responseMicros the mean time of its latest responses through this node
 * @param failing why requests fail there, whatever its checks say
 */
public record BackendTrafficDetails(
        Optional<List<ServiceJson.Container>> containers,
        Optional<Integer> responseMicros,
        Optional<String> failing,
        boolean slow) {
    /** Looks the details up. */
    public interface Source {
        /** Knows nothing, as without a sidecar. */
        Source NOTHING =
                (_, _) -> new BackendTrafficDetails(Optional.empty(), Optional.empty(), Optional.empty(), false);

        /** Returns the details of a backend, which does or does not get this node's requests now. */
        BackendTrafficDetails of(Backend backend, boolean serving);
    }
}
