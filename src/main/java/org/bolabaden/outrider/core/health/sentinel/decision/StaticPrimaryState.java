package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * The state for a service whose primary is named in the registry.
 *
 * @param since when this process first saw that backend named
 */
public record StaticPrimaryState(TrackedService tracked, BackendId backend, Instant since) implements PrimaryState {
    @Override
    public Primary primary() {
        return new Primary.Offered(
                backend,
                since,
                Optional.empty(),
                "set as the fixed primary in services.yaml," + " so Outrider does not fail over to another backend");
    }
}
