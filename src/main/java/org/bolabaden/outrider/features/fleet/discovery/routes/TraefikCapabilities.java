package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;

/**
 * The settings of a node's Traefik that decide which hop other nodes may use, and how this node's own routers must
 * rank.
 *
 * @param provable whether Outrider writes the routers with which other nodes test their connections to that Traefik
 * @param quiet whether that Traefik logs nothing for such a test, so that it can be repeated often
 * @param carries whether the node has a HAProxy, and so passes requests on by the PROXY hop
 * @param wildcards the routers that take hosts which they do not name, such as a catch-all
 * @param tlsOptions the names of the TLS options that its files define and that ask for no client certificate
 * @param entryPoints the entry points for clients
 * @param links which other nodes' edges the node does not reach directly
 * @param secret the hop secret of the node's requests; empty if its release sends none
 */
public record TraefikCapabilities(
        boolean provable,
        boolean quiet,
        boolean carries,
        List<WildcardRouter> wildcards,
        List<String> tlsOptions,
        Map<EntryPointScheme, OfEntryPoint> entryPoints,
        NodeLinkReport links,
        Optional<HopSecret> secret,
        WildcardHostReport patterns,
        EntryPointSummary summary) {

    public TraefikCapabilities {
        wildcards = List.copyOf(wildcards);
        tlsOptions = List.copyOf(tlsOptions);
        entryPoints = Collections.unmodifiableMap(new TreeMap<>(entryPoints));
    }

    /** Creates the capabilities of a node that has no hop secret yet. */
    public TraefikCapabilities(
            boolean provable,
            boolean quiet,
            boolean carries,
            List<WildcardRouter> wildcards,
            List<String> tlsOptions,
            Map<EntryPointScheme, OfEntryPoint> entryPoints,
            NodeLinkReport links) {
        this(
                provable,
                quiet,
                carries,
                wildcards,
                tlsOptions,
                entryPoints,
                links,
                Optional.empty(),
                WildcardHostReport.NONE,
                EntryPointSummary.UNKNOWN);
    }

    public TraefikCapabilities with(NodeLinkReport other) {
        return new TraefikCapabilities(
                provable, quiet, carries, wildcards, tlsOptions, entryPoints, other, secret, patterns, summary);
    }

    public TraefikCapabilities with(HopSecret own) {
        return new TraefikCapabilities(
                provable,
                quiet,
                carries,
                wildcards,
                tlsOptions,
                entryPoints,
                links,
                Optional.of(own),
                patterns,
                summary);
    }

    public TraefikCapabilities with(WildcardHostReport found) {
        return new TraefikCapabilities(
                provable, quiet, carries, wildcards, tlsOptions, entryPoints, links, secret, found, summary);
    }

    public TraefikCapabilities with(EntryPointSummary own) {
        return new TraefikCapabilities(
                provable, quiet, carries, wildcards, tlsOptions, entryPoints, links, secret, patterns, own);
    }

    /**
     * The settings of one entry point for clients.
     *
     * @param trusted the address ranges whose X-Forwarded headers it believes
     * @param proxyTrusted the address ranges whose PROXY header it believes
     * @param accessControl fingerprints of its middlewares that Outrider does not understand
     * @param refusedCharacters the keys of {@code encodedCharacters} that it has switched off
     * @param tlsOptions the name of the TLS options that it gives to routers without their own; empty if it gives them
     *     no TLS
     * @param hidesClients whether the last address in its X-Forwarded-For may be another than the client's
     */
    public record OfEntryPoint(
            List<String> trusted,
            List<String> proxyTrusted,
            List<String> accessControl,
            List<String> refusedCharacters,
            String tlsOptions,
            boolean hidesClients) {

        /** The settings that are assumed for an unknown entry point. */
        public static final OfEntryPoint UNKNOWN =
                new OfEntryPoint(List.of(), List.of(), List.of(), List.of(), "", false);

        public OfEntryPoint {
            trusted = List.copyOf(trusted);
            proxyTrusted = List.copyOf(proxyTrusted);
            accessControl = List.copyOf(accessControl);
            refusedCharacters = List.copyOf(refusedCharacters);
        }
    }
}
