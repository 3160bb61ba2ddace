package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Finds Traefik's API and reads it. An address in the settings is the only one that is asked. Without one, the address
 * of the metrics is tried, and for discovery also Traefik's usual port and Outrider's own router. The address that
 * answered last is asked first. Not thread-safe.
 */
final class TraefikApiLocator {
    // The address of Traefik's API if its settings have only `api: {insecure: true}`.
    private static final URI USUAL = URI.create("http://127.0.0.1:8080");
    private static final int NOT_FOUND = 404;
    // So many readings in a row may meet a Traefik that listens, and has not loaded its files yet.
    private static final int LOADING_READINGS = 5;

    private final TraefikApiRouterClient routerClient;
    private final URI usual;
    private Optional<TraefikApi> answering = Optional.empty();
    private List<URI> searched = List.of();
    private Map<String, String> sentKey = Map.of();
    private boolean triedOwn;
    private boolean loading;
    private int notFound;

    /** Reads a result from Traefik's API. */
    interface Reading<T> {
        T of(TraefikApi api) throws IOException;
    }

    /** Thrown if the API was found nowhere. The message names each place with its failure. */
    static final class NotFoundException extends IOException {
        private static final long serialVersionUID = 1L;
        private final boolean silent;
        private final boolean timedOut;

        NotFoundException(List<String> faults, boolean silent, boolean timedOut) {
            super(String.join(", ", faults));
            this.silent = silent;
            this.timedOut = timedOut;
        }

        /** Returns true if one of the places has let its time for a response pass. */
        boolean timedOut() {
            return timedOut;
        }

        /** Returns true if no server answers where Traefik should. */
        boolean silent() {
            return silent;
        }
    }

    TraefikApiLocator(RouterWriter writer) {
        this(writer, USUAL);
    }

    TraefikApiLocator(RouterWriter writer, URI usual) {
        this.usual = usual;
        this.routerClient = new TraefikApiRouterClient(writer);
    }

    /** The address that the settings give for the API. */
    static Optional<URI> configured(NodeSettings settings) {
        return settings.discovery().flatMap(DiscoverySettings::traefik).or(settings.traefik()::api);
    }

    /** The API that answered last. */
    Optional<TraefikApi> answering() {
        return answering;
    }

    /** Returns true if Traefik runs, and may load a router to its API in a moment. */
    boolean isPending() {
        return loading || (triedOwn && routerClient.isPending());
    }

    /**
     * Reads from the first place that answers.
     *
     * @param edge where clients reach Traefik; empty: only the addresses in the settings are asked
     * @param key the {@link ApiAuthHeaderFinder}, which are sent only to an address of the settings
     * @param refused explains the status with which an entry point's middleware answered
     */
    <T> T read(
            NodeSettings settings,
            Optional<URI> edge,
            Map<String, String> key,
            Reading<T> reading,
            IntFunction<String> refused)
            throws NotFoundException {
        List<URI> named = configured(settings).or(() -> TraefikApi.address(settings.traefik())).stream()
                .toList();
        boolean guess = edge.isPresent() && configured(settings).isEmpty();
        List<String> faults = new ArrayList<>();
        triedOwn = false;
        loading = false;
        int notFoundBefore = notFound;
        notFound = 0;
        // Only a configured address, or one that has answered before, can show that Traefik is down. A guessed one
        // cannot.
        boolean silent = !named.isEmpty() || answering.isPresent();
        boolean timedOut = false;
        for (TraefikApi api : candidates(named, guess, key)) {
            try {
                return readAt(api, reading);
            } catch (IOException failed) {
                faults.add(api + ": " + failed.getMessage());
                silent &= TraefikApi.isSilence(failed);
                if (named.contains(api.base()) && isNotFound(failed)) {
                    notFound = Math.min(notFoundBefore, LOADING_READINGS) + 1;
                }
                timedOut |= failed instanceof SocketTimeoutException;
            }
        }
        Optional<Path> output =
                DynamicConfigFileReader.outputs(settings.templates()).stream().findFirst();
        if (guess && output.isPresent()) {
            // Outrider's own router would stay, and its new password would cost Traefik a reload at every start.
            loading = !key.isEmpty()
                    && notFound > 0
                    && notFound <= LOADING_READINGS
                    && !TraefikApiRouterInstaller.exists(output.get());
            if (loading) {
                throw new NotFoundException(faults, silent, timedOut);
            }
            triedOwn = true;
            try {
                return readAt(
                        routerClient.find(
                                output.get(),
                                settings.traefik(),
                                ApiAddresses.of(edge.orElseThrow(), LocalInterfaceAddresses.read()),
                                refused),
                        reading);
            } catch (IOException failed) {
                faults.add("through Outrider's own router to the API: " + failed.getMessage());
                silent = TraefikApi.isSilence(failed);
                timedOut |= failed instanceof SocketTimeoutException;
            }
        }
        throw new NotFoundException(faults, silent, timedOut);
    }

    private static boolean isNotFound(IOException failure) {
        return failure instanceof TraefikHttpClient.StatusException response && response.status() == NOT_FOUND;
    }

    /** Keeps Outrider's own router, if it has written one, to the entry points at which it does no harm. */
    void confine(NodeSettings settings, TraefikConfig running) throws IOException {
        for (Path output : DynamicConfigFileReader.outputs(settings.templates()).stream()
                .limit(1)
                .toList()) {
            routerClient.confine(output, settings.traefik(), running);
        }
    }

    private List<TraefikApi> candidates(List<URI> named, boolean guess, Map<String, String> key) {
        List<URI> addresses =
                guess ? Stream.concat(named.stream(), Stream.of(usual)).toList() : named;
        if (!addresses.equals(searched) || !key.equals(sentKey)) {
            searched = addresses;
            sentKey = key;
            answering.ifPresent(TraefikApi::disconnect);
            answering = Optional.empty();
        }
        Map<URI, TraefikApi> candidates = new LinkedHashMap<>();
        Stream.concat(
                        answering.stream(),
                        addresses.stream()
                                .map(address ->
                                        TraefikApi.at(address).sending(named.contains(address) ? key : Map.of())))
                .forEach(api -> candidates.putIfAbsent(api.base(), api));
        return List.copyOf(candidates.values());
    }

    private <T> T readAt(TraefikApi api, Reading<T> reading) throws IOException {
        try {
            T read = reading.of(api);
            answering = Optional.of(api);
            return read;
        } catch (IOException failed) {
            api.disconnect();
            // Forget a failed connection through Outrider's own router. TraefikApiRouterClient then searches for a new
            // one,
            // and
            // pauses after a refusal.
            answering = answering.filter(last -> !last.isOwnRouter());
            throw failed;
        }
    }
}
