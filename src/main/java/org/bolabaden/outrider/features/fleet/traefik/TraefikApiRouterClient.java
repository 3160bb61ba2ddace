package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.ApiConnection.Address;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.TrustAllManager;

/** Reaches the API of a Traefik that has only {@code api: {}}, through a router of Outrider's own. Not thread-safe. */
final class TraefikApiRouterClient {
    // The pause after a refused request. An auth server or a ban list counts refusals, so they are not repeated every
    // second.
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(15);

    // After this many polls with an aborted TLS handshake, the file with Outrider's API router is written anyway. A
    // starting Traefik aborts only a few, but one that passes TLS through to a stopped container aborts them all.
    private static final int STARTING_POLLS = 5;

    private final ApiRouterCredentials credentials = ApiRouterCredentials.random();
    private final ApiEntryPointSelector entryPoints;
    private final TraefikApiRouterInstaller installer;
    private final Duration afterRefusal;
    private Optional<SSLSocketFactory> tls = Optional.empty();
    private Optional<Refusal> refusal = Optional.empty();
    private int unfinishedHandshakes;

    private record Refusal(Deadline at, ApiAddresses candidates, String why) {}

    TraefikApiRouterClient(RouterWriter writer) {
        this(writer, TraefikApiRouterInstaller.TIMEOUT, AFTER_REFUSAL);
    }

    TraefikApiRouterClient(RouterWriter writer, Duration timeout, Duration afterRefusal) {
        this.entryPoints = new ApiEntryPointSelector(timeout);
        this.installer = new TraefikApiRouterInstaller(credentials, entryPoints, writer);
        this.afterRefusal = afterRefusal;
    }

    /** Returns true if Traefik runs, and may load the router in a moment. */
    boolean isPending() {
        return entryPoints.isPending();
    }

    /** Keeps the router to the entry points at which it does no harm in this configuration. */
    void confine(Path output, NodeSettings.Traefik traefik, TraefikConfig running) throws IOException {
        installer.confine(output, traefik, running);
    }

    /**
     * Tries each entry point, and writes the router if Traefik runs without it. Where a middleware refuses, it tries
     * other source addresses too.
     *
     * @param output the file beside which the router is written
     * @param refused explains the status with which an entry point's middleware answered
     * @throws IOException if no address leads to the API; the message says why
     */
    TraefikApi find(Path output, NodeSettings.Traefik traefik, ApiAddresses candidates, IntFunction<String> refused)
            throws IOException {
        if (TraefikApiRouterInstaller.exists(output)) {
            installer.keep(output, traefik, candidates.addresses());
        }
        Duration pause =
                isPending() ? Collections.min(List.of(afterRefusal, TraefikApiRouterInstaller.TIMEOUT)) : afterRefusal;
        Optional<Refusal> recent = refusal.filter(last ->
                last.candidates().equals(candidates) && !last.at().plus(pause).hasPassed());
        if (recent.isPresent()) {
            throw new IOException(recent.get().why());
        }
        List<IOException> failures = new ArrayList<>();
        for (Address address : candidates.direct()) {
            Optional<TraefikApi> found = attempt(address, failures);
            if (found.isEmpty()
                    && status(failures.getLast())
                            .filter(status -> status != ApiRouterFile.API_OFF)
                            .isPresent()) {
                found = first(candidates.fromOtherSources(address));
            }
            if (found.isPresent()) {
                entryPoints.answered();
                installer.unlogged(found.get().logsInternals());
                installer.keep(output, traefik, candidates.addresses());
                return found.get();
            }
        }
        // Remove the setting that keeps the router out of the access log. Traefik may come back as an earlier release
        // that does not know it.
        installer.unlogged(false);
        IOException failure = judge(failures, candidates, refused);
        unfinishedHandshakes = failures.getFirst() instanceof ConnectException ? 0 : unfinishedHandshakes + 1;
        // Write the router file only once Traefik runs. A Traefik that finds an unreadable file at its start never
        // starts its file provider.
        if (!TraefikApi.isSilence(failure) || unfinishedHandshakes > STARTING_POLLS) {
            installer.keep(output, traefik, candidates.addresses());
        }
        throw failure;
    }

    private Optional<TraefikApi> first(List<Address> candidates) throws IOException {
        Optional<TraefikApi> found = Optional.empty();
        for (int at = 0; at < candidates.size() && found.isEmpty(); at++) {
            found = attempt(candidates.get(at), new ArrayList<>());
        }
        return found;
    }

    private Optional<TraefikApi> attempt(Address address, List<IOException> failures) throws IOException {
        if (tls.isEmpty()) {
            tls = Optional.of(TrustAllManager.sockets());
        }
        TraefikApi api = new TraefikApi(address.url(), Optional.of(new ApiConnection(address, credentials, tls.get())));
        try {
            var _ = api.version();
            return Optional.of(api);
        } catch (IOException failed) {
            api.disconnect();
            failures.add(failed);
            return Optional.empty();
        }
    }

    /**
     * Picks the error to report when Traefik's API was reached at no entry point, and records whether Traefik ignores
     * Outrider's API router. An HTTP refusal wins. Otherwise only the first entry point's error counts, since another
     * program may have the second, port 80.
     */
    private IOException judge(List<IOException> failures, ApiAddresses candidates, IntFunction<String> refused) {
        List<Integer> statuses =
                failures.stream().flatMap(failure -> status(failure).stream()).toList();
        if (!statuses.isEmpty()) {
            entryPoints.refused(!statuses.contains(ApiRouterFile.API_OFF)
                    && failures.getLast() instanceof ApiConnection.NoRouterException);
            String why = explain(statuses, refused);
            refusal = Optional.of(new Refusal(Deadline.now(), candidates, why));
            return new IOException(why);
        }
        if (failures.getFirst() instanceof ApiConnection.NoRouterException ignored) {
            if (entryPoints.hasGivenUp()) {
                return new IOException(refusal.orElseThrow().why()
                        + "; then restart Traefik, or name traefik.https_entrypoint in watcher.yaml");
            }
            entryPoints.ignored();
            return new IOException(ignored.getMessage()
                    + ". Check that a file provider watches that file's directory. If the entry point is"
                    + " not a default one, set traefik.https_entrypoint in watcher.yaml");
        }
        entryPoints.absent();
        return failures.getFirst();
    }

    private static String explain(List<Integer> statuses, IntFunction<String> refused) {
        if (statuses.contains(ApiRouterFile.API_OFF)) {
            return "Traefik's API is switched off; add 'api: {}' to its static configuration";
        }
        return statuses.contains(ApiRouterFile.NOT_LOCAL)
                ? "Traefik sees Outrider's requests coming from an address that is not this machine's,"
                        + " and denies them access to its API; check for NAT or a proxy between the two"
                : refused.apply(statuses.getFirst());
    }

    private static Optional<Integer> status(IOException failure) {
        return failure instanceof TraefikHttpClient.StatusException response
                ? Optional.of(response.status())
                : Optional.empty();
    }
}
