package org.bolabaden.outrider.features.outputs.traefik;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;

/**
 * The state of Traefik that is kept on disk for the times when it does not answer.
 *
 * @param version the release that it last reported
 * @param oldRules true if it last read rules in the syntax of Traefik 2
 * @param protectingRouters the user's routers that protected a service when they were last seen
 * @param tlsOptions the TLS options that the HTTPS entry point last had
 * @param entryPoints what last decided the TLS of a host at each entry point
 */
record SavedTraefikState(
        Optional<TraefikVersion> version,
        Optional<Boolean> oldRules,
        List<UserDefinedRouter> protectingRouters,
        Optional<String> tlsOptions,
        List<EntryPointTls> entryPoints) {
    static final SavedTraefikState NOTHING =
            new SavedTraefikState(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of());

    private static final String NAME = "traefik.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "facts about Traefik");

    @RegisterForReflection
    private record Stored(
            Optional<String> version,
            Optional<Boolean> oldRules,
            Optional<String> tlsOptions,
            List<ProtectingRouter> guards,
            Optional<List<EntryPointTls>> entryPoints)
            implements JsonRecord {
        SavedTraefikState toState() {
            return new SavedTraefikState(
                    version.flatMap(TraefikVersion::parse),
                    oldRules,
                    guards.stream().map(ProtectingRouter::toRouter).toList(),
                    tlsOptions,
                    entryPoints.orElse(List.of()));
        }
    }

    @RegisterForReflection
    private record ProtectingRouter(String name, String rule, boolean ownTls, int priority, List<String> middlewares)
            implements SkipIfInvalidRecord {
        static ProtectingRouter of(UserDefinedRouter router) {
            return new ProtectingRouter(
                    router.name(), router.text(), router.ownTls(), router.priority(), router.middlewares());
        }

        UserDefinedRouter toRouter() {
            return UserDefinedRouter.of(name, rule, middlewares, ownTls, priority)
                    .away();
        }
    }

    SavedTraefikState {
        protectingRouters = List.copyOf(protectingRouters);
    }

    /**
     * Reads the saved state of Traefik from traefik.json in the state directory; {@link #NOTHING} if it cannot be
     * read.
     */
    static SavedTraefikState read(Path stateDirectory) {
        return FILE.readIfIntact(stateDirectory.resolve(NAME), Stored::toState).orElse(NOTHING);
    }

    static boolean isIn(Path stateDirectory) {
        return Files.exists(stateDirectory.resolve(NAME));
    }

    void write(Path stateDirectory) throws IOException {
        FILE.write(
                stateDirectory.resolve(NAME),
                new Stored(
                        version.map(TraefikVersion::toString),
                        oldRules,
                        tlsOptions,
                        protectingRouters.stream().map(ProtectingRouter::of).toList(),
                        Optional.of(entryPoints).filter(known -> !known.isEmpty())));
    }
}
