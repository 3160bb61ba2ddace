package org.bolabaden.outrider.traefik;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.traefik.model.Element;
import org.bolabaden.outrider.traefik.model.EntryPoint;
import org.bolabaden.outrider.traefik.model.FileAdapter;
import org.bolabaden.outrider.traefik.model.TlsOptions;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

/**
 * What Traefik's entry points mean for Outrider's routers. A router with {@code tls} of its own gets nothing of its
 * entry point's {@code http.tls}, so Outrider's routers have to repeat the options that ask for a client certificate.
 *
 * @param options the TLS options of {@code traefik.https_entrypoint}, as written; empty if it has none or is not known
 * @param unknownKeys the keys of that entry point's {@code http.tls} that Outrider does not know
 * @param harmless the full names of the TLS options that certainly ask for no client certificate
 * @param names all entry points, if a router that names none would not listen at all of them; else none
 * @param door the entry point at which each of Outrider's routers needs a copy with TLS; empty if they need none, or if
 *     that is not known
 */
record Entrances(
        Optional<String> options,
        List<String> unknownKeys,
        Set<String> harmless,
        List<String> names,
        Optional<HttpsDoor> door) {
    static final Entrances UNKNOWN = new Entrances(Optional.empty(), List.of(), Set.of(), List.of(), Optional.empty());

    static Entrances of(TraefikConfig config, NodeSettings.Traefik settings) {
        Optional<EntryPoint> secure = settings.httpsEntryPoint().map(config.entryPoints()::get);
        List<EntryPoint> all =
                config.entryPoints().values().stream().filter(one -> !one.udp()).toList();
        return new Entrances(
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
                HttpsDoor.of(config, settings));
    }

    /** Returns a copy with the TLS options that the entry point had when Traefik last answered. */
    Entrances remembering(Optional<String> before) {
        return new Entrances(before, unknownKeys, harmless, names, door);
    }

    /**
     * Returns true if these TLS options may demand a client certificate or something unknown, so that a router has to
     * name them.
     */
    boolean mayDemandCertificate(String name) {
        return !name.equals(TlsOptions.DEFAULT) && !harmless.contains(Element.qualified(name, FileAdapter.PROVIDER));
    }
}
