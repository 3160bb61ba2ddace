package org.bolabaden.outrider.features.fleet.docker.faults;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.observe.MemoizedResult;

/**
 * Gives the overview the {@link AuthMisconfigurations} of this node. It looks again only when the containers or
 * Traefik's configuration change.
 */
public final class AuthWarnings implements Stage, DiagnosticsProvider {
    private final Supplier<List<Container>> containers;
    private final Supplier<Optional<TraefikConfig>> traefik;
    private final MemoizedResult<List<Cause>> notes = new MemoizedResult<>();

    public AuthWarnings(Supplier<List<Container>> containers, Supplier<Optional<TraefikConfig>> traefik) {
        this.containers = containers;
        this.traefik = traefik;
    }

    @Override
    public List<Cause> causes(Instant now) {
        List<Container> running = containers.get();
        return traefik.get()
                .map(config ->
                        notes.of(List.of(running, config), () -> new AuthMisconfigurations(running, config).all()))
                .orElse(List.of());
    }
}
