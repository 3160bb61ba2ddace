package org.bolabaden.outrider.core.health.probe.engine;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.tls.BrowserStyleHostnameVerifier;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.PemFiles.Stamp;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.bolabaden.outrider.support.tls.TrustAllManager;

/**
 * Supplies the TLS contexts of checks: the trusted CAs (only those of a CA file, or else the system's) and the client
 * certificate. A file is looked at for each check and read again when it has changed, so a new CA counts at once. An
 * unreadable file fails the check; it never falls back to the system's CAs.
 */
final class TlsContexts {
    // Sessions expire soon, because a resumed one is not verified again: an expired certificate would pass for a day.
    private static final int SESSION_SECONDS = 60;

    // Bounds the cached contexts, so that a registry that keeps naming new files cannot fill the memory.
    private static final int MAX_FILES = 1_000;

    private final Supplier<SSLContext> system;
    private final Map<Needed, Loaded> loaded = new ConcurrentHashMap<>();

    /** What a context is made of. It has the host name only if the JDK cannot verify that. */
    private record Needed(
            Optional<Path> ca,
            Optional<HealthCheckTlsSettings.Credentials> credentials,
            boolean verified,
            Optional<String> host) {}

    private record Loaded(List<Stamp> stamps, SSLContext context) {}

    /**
     * Creates an empty cache of TLS contexts.
     *
     * @param system supplies the context that trusts the system's CAs
     */
    TlsContexts(Supplier<SSLContext> system) {
        this.system = system;
    }

    /**
     * Makes a client engine that accepts only a valid certificate for that peer; it may read files.
     *
     * @throws PemFiles.UnreadableException if a CA or certificate file cannot be used
     */
    SSLEngine engine(ExpectedTlsIdentity peer, int port) throws SSLException {
        String name = peer.name();
        SSLEngine engine = of(peer).createSSLEngine(name, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        if (peer.verified() && unusualName(peer).isEmpty()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        if (!HostName.isAddress(name)) {
            parameters.setServerNames(List.of(BrowserStyleHostnameVerifier.serverName(name)));
        }
        if (peer.http2()) {
            parameters.setApplicationProtocols(new String[] {"h2"});
        }
        engine.setSSLParameters(parameters);
        engine.beginHandshake();
        return engine;
    }

    private SSLContext of(ExpectedTlsIdentity peer) {
        Needed files = new Needed(peer.ca(), peer.credentials(), peer.verified(), unusualName(peer));
        if (files.verified && files.ca.isEmpty() && files.credentials.isEmpty() && files.host.isEmpty()) {
            return system.get();
        }
        try {
            List<Stamp> stamps = PemFiles.stamps(files.ca, files.credentials);
            Loaded known = loaded.get(files);
            if (known != null && known.stamps().equals(stamps)) {
                return known.context();
            }
            if (loaded.size() >= MAX_FILES) {
                loaded.clear();
            }
            SSLContext context = read(files);
            loaded.put(files, new Loaded(stamps, context));
            return context;
        } catch (PemFiles.UnreadableException unusable) {
            loaded.remove(files);
            throw unusable;
        }
    }

    private static SSLContext read(Needed files) {
        TrustManager[] trust = files.verified ? SystemTrustManager.managers(files.ca) : TrustAllManager.managers();
        KeyManager[] keys = files.credentials.map(PemFiles::credentials).orElse(null);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys,
                    files.host
                            .map(host -> BrowserStyleHostnameVerifier.verifying(host, trust))
                            .orElse(trust),
                    null);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the Java runtime cannot create a TLS context for health checks", e);
        }
    }

    private static Optional<String> unusualName(ExpectedTlsIdentity peer) {
        return Optional.of(peer.name()).filter(name -> peer.verified() && name.contains("_"));
    }
}
