package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Reads the user's files and Traefik's API into snapshots. While the API fails, its last response counts. Not
 * thread-safe.
 */
final class TraefikSnapshotReader {
    private final TraefikApiLocator locator;
    private final DynamicConfigFileReader files = new DynamicConfigFileReader();
    private final TraefikApiListReader lists = new TraefikApiListReader();
    private final ApiHealth health;
    private final ObservableValue<TraefikSnapshot> last = new ObservableValue<>(TraefikSnapshot.NOTHING);
    private Optional<JsonNode> counts = Optional.empty();

    TraefikSnapshotReader(ApiHealth health, RouterWriter writer) {
        this.locator = new TraefikApiLocator(writer);
        this.health = health;
    }

    TraefikSnapshot snapshot() {
        return last.get();
    }

    List<UserDynamicFile> userFiles() {
        return files.each();
    }

    /** Returns Traefik's API if the last reading succeeded. */
    Optional<TraefikApi> api() {
        return counts.isPresent() ? locator.answering() : Optional.empty();
    }

    /** Returns true if the last read failed only because Traefik has not loaded a router to its API yet. */
    boolean isPending() {
        return counts.isEmpty() && locator.isPending();
    }

    /**
     * Updates the snapshot of Traefik from the user's files, and from its API if there is an address to try.
     *
     * @param edge where clients reach Traefik; present if the API may be searched for
     * @param required false if the API's address is only guessed from that of the metrics, so that a missing API is no
     *     fault
     */
    void read(NodeSettings settings, Optional<URI> edge, boolean required) {
        TraefikConfig provided = files.read(settings.templates(), settings.stateDir());
        TraefikSnapshot before = last.get();
        counts = Optional.empty();
        if (edge.isEmpty()
                && TraefikApiLocator.configured(settings)
                        .or(() -> TraefikApi.address(settings.traefik()))
                        .isEmpty()) {
            last.set(new TraefikSnapshot(provided, Optional.empty(), Optional.empty()));
            health.clear();
            return;
        }
        try {
            last.set(locator.read(
                    settings,
                    edge,
                    ApiAuthHeaderFinder.of(provided),
                    api -> read(api, settings, provided),
                    status ->
                            ApiRouterRemedies.explain(status, before.running().orElse(TraefikConfig.EMPTY), provided)));
            api().ifPresent(_ -> health.clear());
            if (edge.isPresent()) {
                confineOwnRouter(settings);
            }
        } catch (TraefikApiLocator.NotFoundException failed) {
            last.set(new TraefikSnapshot(provided, before.running(), before.version()));
            report(failed, edge.isPresent(), required);
        }
    }

    private void confineOwnRouter(NodeSettings settings) {
        try {
            locator.confine(settings, last.get().running().orElseThrow());
        } catch (IOException unwritable) {
            // The next reading tries again. The output lies in the same directory, and its writer reports this.
        }
    }

    private TraefikSnapshot read(TraefikApi api, NodeSettings settings, TraefikConfig provided) throws IOException {
        Optional<TraefikVersion> version = api.version();
        JsonNode overview = api.overview();
        TraefikConfig running = lists.read(api, overview, settings.templates());

        counts = Optional.of(overview);
        return new TraefikSnapshot(provided, Optional.of(running.withTlsOptionsOf(provided)), version);
    }

    private void report(TraefikApiLocator.NotFoundException failed, boolean discovery, boolean required) {
        String why = String.valueOf(failed.getMessage());
        if (failed.timedOut() && health.isSlow()) {
            health.answered();
            health.failed("Traefik is slow: its API does not answer in time, so new routers from labels"
                    + " are seen late, and the last known routers are used; give Traefik more CPU");
            return;
        }
        if (failed.silent()) {
            health.unanswered(why);
        } else {
            health.answered();
        }
        if (required && !isPending()) {
            health.failed("Traefik's API cannot be read, so Outrider keeps the last known routers and does not"
                    + " see new ones. Tried "
                    + why + ". To use a different address, set "
                    + (discovery ? "discovery.traefik" : "traefik.api")
                    + " in watcher.yaml to a URL where the API answers without authentication");
        }
    }

    /**
     * Returns true if Traefik's counts of routers, services and middlewares have changed, or it stopped answering.
     * Cheap.
     */
    boolean hasOtherCounts() {
        Optional<TraefikApi> api = api();
        try {
            return api.isPresent() && !counts.equals(Optional.of(api.get().overview()));
        } catch (IOException failed) {
            return true;
        }
    }

    /**
     * Returns true if only Docker can have changed the routers: Traefik has no other provider, and its files are as
     * they were.
     */
    boolean dependsOnDockerAlone(NodeSettings settings) {
        return counts.filter(overview -> lists.dependOnDockerAlone(overview, settings.templates()))
                .isPresent();
    }

    /**
     * Returns false if the routers and the user's files are certainly as they were. Costs one request for each
     * provider.
     */
    boolean mayHaveChanged(NodeSettings settings) {
        return api().map(api -> lists.mayHaveChanged(api, settings.templates())).orElse(true);
    }

    public Trigger changes() {
        return last;
    }
}
