package org.bolabaden.outrider.fleet.discovery;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.TraefikVersion;
import org.bolabaden.outrider.fleet.discovery.links.Links;
import org.bolabaden.outrider.fleet.traefik.HopRouters;
import org.bolabaden.outrider.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.fleet.traefik.model.KeyTree;
import org.bolabaden.outrider.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;

/** Reads the {@link EdgeFacts} of this node from its Traefik and its settings. Pure. */
final class OwnEdgeFacts {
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

    private OwnEdgeFacts() {}

    static EdgeFacts of(
            NodeSettings settings,
            TraefikConfig config,
            Optional<TraefikVersion> version,
            NodeEdge edge,
            OfferRules rules,
            List<WideRouter> wide) {
        Map<EdgeScheme, EntryPoint> entryPoints = new EnumMap<>(EdgeScheme.class);
        Stream.of(EdgeScheme.values())
                .forEach(scheme -> edge.entryPoint(scheme, config).ifPresent(door -> entryPoints.put(scheme, door)));
        Map<EdgeScheme, EdgeFacts.Door> doors = new EnumMap<>(EdgeScheme.class);
        entryPoints.forEach((scheme, door) ->
                doors.put(scheme, door(door, new HeaderHopJudge(rules.names(), rules.nodes(), door).guards(config))));
        boolean provable = HopRouters.canBeWritten(settings.templates());
        return new EdgeFacts(
                provable,
                version.filter(release -> release.isAtLeast(QUIET)).isPresent(),
                provable
                        && haproxyFile(settings).isPresent()
                        && entryPoints.values().stream().allMatch(OwnEdgeFacts::knowsItsVisitors),
                wide,
                config.tlsOptions().values().stream()
                        .filter(options -> LocalOnlyRules.fault(options).isEmpty())
                        .map(TlsOptions::name)
                        .toList(),
                doors,
                Links.WHOLE);
    }

    /** Returns the HAProxy file that contains the PROXY hop; empty if Outrider drives no HAProxy with such a file. */
    static Optional<Path> haproxyFile(NodeSettings settings) {
        return settings.templates().stream()
                .filter(template -> template.input().equals("builtin:haproxy-tcp")
                        && settings.haproxy().socket().isPresent())
                .map(NodeSettings.Template::output)
                .findFirst();
    }

    /**
     * Returns true if no visitor can forge the last address in X-Forwarded-For at this entry point. HAProxy passes that
     * address on as the visitor's.
     */
    private static boolean knowsItsVisitors(EntryPoint door) {
        return !door.notAppendXForwardedFor() && !door.proxyProtocol().insecure();
    }

    private static EdgeFacts.Door door(EntryPoint door, List<String> guards) {
        KeyTree encoded = door.encodedCharacters();
        return new EdgeFacts.Door(
                ranges(door.forwardedHeaders()),
                ranges(door.proxyProtocol()),
                guards,
                ENCODED_CHARACTERS.stream()
                        .filter(key -> encoded.exists() && !encoded.at(key).exists())
                        .toList(),
                door.tlsOptions().orElse(""));
    }

    /** Returns the address ranges that an entry point trusts. */
    static List<String> ranges(EntryPoint.Trust trust) {
        return trust.insecure() ? EVERY_ADDRESS : trust.trustedIps();
    }
}
