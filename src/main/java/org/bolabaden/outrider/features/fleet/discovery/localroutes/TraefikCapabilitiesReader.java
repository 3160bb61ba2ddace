package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** Reads the {@link TraefikCapabilities} of this node from its Traefik and its settings. Pure. */
public final class TraefikCapabilitiesReader {
    // The first Traefik release that logs nothing for Outrider's test connections. Earlier ones log an error when a TCP
    // service has no server.
    private static final TraefikVersion QUIET = new TraefikVersion(3, 6, 0);
    private static final List<String> EVERY_ADDRESS = List.of("0.0.0.0/0", "::/0");
    private static final List<String> ENCODED_CHARACTERS = List.of(
            "allowEncodedSlash",
            "allowEncodedBackSlash",
            "allowEncodedNullCharacter",
            "allowEncodedSemicolon",
            "allowEncodedPercent",
            "allowEncodedQuestionMark",
            "allowEncodedHash");

    private TraefikCapabilitiesReader() {}

    public static TraefikCapabilities of(
            NodeSettings settings,
            TraefikConfig config,
            Optional<TraefikVersion> version,
            NodePublicEntryPoints publicEntryPoints,
            RouterSharingRules rules,
            List<WildcardRouter> wildcards) {
        Map<EntryPointScheme, EntryPoint> entryPoints = new EnumMap<>(EntryPointScheme.class);
        Stream.of(EntryPointScheme.values())
                .forEach(scheme -> publicEntryPoints
                        .entryPoint(scheme, config)
                        .ifPresent(entryPoint -> entryPoints.put(scheme, entryPoint)));
        Map<EntryPointScheme, TraefikCapabilities.OfEntryPoint> byScheme = new EnumMap<>(EntryPointScheme.class);
        entryPoints.forEach((scheme, entryPoint) -> byScheme.put(
                scheme,
                settingsOf(
                        entryPoint,
                        new HeaderHopPolicy(rules.rules(), rules.nodes(), entryPoint).accessControl(config))));
        boolean provable = HopProbeRouters.canBeWritten(settings.templates());
        return new TraefikCapabilities(
                        provable,
                        version.filter(release -> release.isAtLeast(QUIET)).isPresent(),
                        provable && haproxyFile(settings).isPresent(),
                        wildcards,
                        config.tlsOptions().values().stream()
                                .filter(options ->
                                        LocalOnlyRouterReasons.fault(options).isEmpty())
                                .map(TlsOptions::name)
                                .toList(),
                        byScheme,
                        NodeLinkReport.WHOLE)
                .with(new LocalEntryPointSummarizer(config, rules.nodes().ofAll()).summary());
    }

    /** Returns the HAProxy file that contains the PROXY hop; empty if Outrider drives no HAProxy with such a file. */
    public static Optional<Path> haproxyFile(NodeSettings settings) {
        return settings.templates().stream()
                .filter(template -> template.kind().equals("builtin:haproxy-tcp")
                        && settings.haproxy().socket().isPresent())
                .map(NodeSettings.Template::output)
                .findFirst();
    }

    private static TraefikCapabilities.OfEntryPoint settingsOf(EntryPoint entryPoint, List<String> accessControl) {
        TraefikConfigTree encoded = entryPoint.encodedCharacters();
        return new TraefikCapabilities.OfEntryPoint(
                ranges(entryPoint.forwardedHeaders()),
                ranges(entryPoint.proxyProtocol()),
                accessControl,
                ENCODED_CHARACTERS.stream()
                        .filter(key -> encoded.exists() && !encoded.at(key).exists())
                        .toList(),
                entryPoint.tlsOptions().orElse(""),
                entryPoint.notAppendXForwardedFor()
                        || entryPoint.proxyProtocol().insecure());
    }

    /** Returns the address ranges that an entry point trusts. */
    public static List<String> ranges(EntryPoint.Trust trust) {
        return trust.insecure() ? EVERY_ADDRESS : trust.trustedIps();
    }
}
