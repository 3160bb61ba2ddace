package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.HttpsEntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * What Traefik's entry points mean for Outrider's routers. A router with {@code tls} of its own gets nothing of its
 * entry point's {@code http.tls}, so Outrider's routers have to repeat the options that ask for a client certificate.
 *
 * @param options the TLS options of {@code traefik.https_entrypoint}, as written; empty if it has none or is not known
 * @param unknownKeys the keys of that entry point's {@code http.tls} that Outrider does not know
 * @param harmless the full names of the TLS options that certainly ask for no client certificate
 * @param names all entry points, if a router that names none would not listen at all of them; else none
 * @param secure the entry points at which a router that refuses HTTPS requests has to listen; none for the default ones
 * @param lowestRedirect the lowest priority of an entry point's redirection
 * @param httpsEntryPoint the entry point at which each of Outrider's routers needs a copy with TLS; empty if they need
 *     none, or if that is not known
 * @param tls what decides the TLS of a host at each entry point; none if the API has never answered
 */
record EntryPointDefaults(
        Optional<String> options,
        List<String> unknownKeys,
        Set<String> harmless,
        List<String> names,
        List<String> secure,
        int lowestRedirect,
        Optional<HttpsEntryPoint> httpsEntryPoint,
        List<EntryPointTls> tls) {
    static final EntryPointDefaults UNKNOWN = new EntryPointDefaults(
            Optional.empty(),
            List.of(),
            Set.of(),
            List.of(),
            List.of(),
            Integer.MAX_VALUE,
            Optional.empty(),
            List.of());

    static EntryPointDefaults of(TraefikConfig config, NodeSettings.Traefik traefik) {
        Optional<EntryPoint> secure = traefik.httpsEntryPoint().map(config.entryPoints()::get);
        List<EntryPoint> all =
                config.entryPoints().values().stream().filter(one -> !one.udp()).toList();
        return new EntryPointDefaults(
                secure.flatMap(EntryPoint::tlsOptions),
                secure.stream()
                        .flatMap(one -> one.unknownKeys().stream())
                        .filter(key -> key.startsWith("http.tls."))
                        .toList(),
                config.tlsOptions().values().stream()
                        .filter(one -> !one.asksForClientCertificate()
                                && one.unknownKeys().isEmpty())
                        .map(TlsOptions::name)
                        .collect(Collectors.toSet()),
                all.stream().anyMatch(EntryPoint::asDefault)
                        ? all.stream().map(EntryPoint::name).toList()
                        : List.of(),
                secure(config, traefik),
                all.stream()
                        .flatMapToLong(one -> one.redirectPriority().stream())
                        .mapToInt(priority -> Math.clamp(priority, Integer.MIN_VALUE, Integer.MAX_VALUE))
                        .min()
                        .orElse(Integer.MAX_VALUE),
                HttpsEntryPoint.of(config, traefik),
                EntryPointTls.of(config));
    }

    /**
     * Returns the entry points that serve HTTPS. If neither the API nor watcher.yaml tells of one, a label may use any
     * of the default ones, and these are taken unless the files show a TCP router that would suffer.
     */
    private static List<String> secure(TraefikConfig config, NodeSettings.Traefik traefik) {
        List<String> known = Stream.concat(
                        traefik.httpsEntryPoint().stream(), EntryPointsForTlsRouters.servingHttps(config).stream())
                .distinct()
                .toList();
        boolean plainTcp = config.tcp().routers().values().stream()
                .anyMatch(router -> router.tlsOptions().isEmpty());
        if (config.entryPoints().isEmpty() && traefik.httpsEntryPoint().isEmpty() && !plainTcp) {
            return List.of();
        }
        return known.isEmpty() && plainTcp ? List.of(EntryPointsForTlsRouters.USUAL) : known;
    }

    /** Returns a copy with the TLS settings that the entry points had when Traefik last answered. */
    EntryPointDefaults remembering(SavedTraefikState before) {
        return new EntryPointDefaults(
                before.tlsOptions(),
                unknownKeys,
                harmless,
                names,
                secure,
                lowestRedirect,
                httpsEntryPoint,
                before.entryPoints());
    }

    /**
     * Returns true if these TLS options may demand a client certificate or something unknown, so that a router has to
     * name them.
     */
    boolean mayDemandCertificate(String name) {
        return !name.equals(TlsOptions.DEFAULT)
                && !harmless.contains(ConfigElement.qualified(name, FileConfigParser.PROVIDER));
    }
}
