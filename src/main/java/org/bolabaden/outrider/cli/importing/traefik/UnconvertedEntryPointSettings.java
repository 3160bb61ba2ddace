package org.bolabaden.outrider.cli.importing.traefik;

import java.util.List;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** Reports the settings of a router's Traefik entry point that the imported service loses. */
final class UnconvertedEntryPointSettings {
    // Other classes handle these keys: RouterChainResolver the middlewares, RouterReader the TLS defaults, and
    // RouterEntryPoint the address and the redirection.
    private static final String ELSEWHERE = "name address asDefault http.middlewares http.tls http.redirections";
    private static final String HARMLESS = "reusePort allowACMEByPass transport http2 http3 udp observability"
            + " http.encodeQuerySemicolons http.sanitizePath http.maxHeaderBytes";

    private UnconvertedEntryPointSettings() {}

    /**
     * Adds a comment to the imported service for each entry point setting that it loses. If the setting may have kept
     * clients out, the service refuses all clients. Call this after the middlewares have been converted.
     */
    static void convert(EntryPoint entryPoint, ImportedServiceDraft draft) {
        String of = " of the entry point " + entryPoint.name();
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(entryPoint.definition());
        keys.harmless(ELSEWHERE + " " + HARMLESS);
        keys.dropped("forwardedHeaders.trustedIPs forwardedHeaders.insecure forwardedHeaders.connection"
                        + " forwardedHeaders.notAppendXForwardedFor")
                .forEach(key -> draft.lacks(key + of));
        List<String> proxies = keys.dropped("proxyProtocol.trustedIPs proxyProtocol.insecure");
        if (draft.keys.has("allow") || draft.keys.has("forward_auth")) {
            // The import drops proxyProtocol, so every client would have the load balancer's address, which an allow
            // list or an auth server may let in. Make the service refuse all clients instead.
            proxies.forEach(key -> draft.close(key + of));
        } else {
            proxies.forEach(key -> draft.lacks(key + of));
        }
        TraefikConfigTree encoded = keys.take("http.encodedCharacters");
        if (encoded.items().stream().anyMatch(allowed -> !allowed.exists())) {
            draft.close("http.encodedCharacters" + of);
        }
        if (RouterEntryPoint.hasRedirectPriority(entryPoint)) {
            draft.close("the 'priority' in http.redirections" + of);
        }
        keys.rest().forEach(key -> draft.close(key + of));
        entryPoint.unknownKeys().forEach(key -> draft.close(key + of));
    }
}
