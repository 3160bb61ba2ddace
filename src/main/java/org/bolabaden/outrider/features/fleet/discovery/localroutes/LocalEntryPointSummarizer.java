package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Summarises this node's entry points without what may rightly differ between nodes: entry points at a private address,
 * and the nodes' own addresses, as in the URL of an auth server that each node runs. Pure.
 *
 * @param nodes the addresses of all nodes
 */
public record LocalEntryPointSummarizer(TraefikConfig config, List<String> nodes) {
    private static final String INSTALLERS_ROUTER = "bolabaden-api@file";

    public EntryPointSummary summary() {
        return new EntryPointSummary(
                config.http().routers().containsKey(INSTALLERS_ROUTER),
                config.entryPoints().values().stream()
                        .filter(one -> !isPrivate(one.host()) || isForClients(one))
                        .sorted(Comparator.comparing(EntryPoint::name))
                        .map(this::summary)
                        .toList());
    }

    /** Behind NAT or a tunnel, the entry points for clients have a private address too. */
    private boolean isForClients(EntryPoint entryPoint) {
        return (entryPoint.port() == 80 || entryPoint.port() == 443)
                && EntryPoint.forClients(entryPoint.port(), "", config.entryPoints())
                        .filter(entryPoint.name()::equals)
                        .isPresent();
    }

    private EntryPointSummary.Port summary(EntryPoint entryPoint) {
        List<Middleware> middlewares =
                RouterChainResolver.flatten(Protocol.HTTP, config.http().middlewares(), entryPoint.middlewares());
        return new EntryPointSummary.Port(
                entryPoint.port() + (entryPoint.udp() ? "/udp" : ""),
                entryPoint.name(),
                middlewares.stream().map(Middleware::name).toList(),
                middlewares.stream()
                        .filter(Middleware::controlsAccess)
                        .map(Middleware::type)
                        .toList(),
                fingerprint(middlewares.stream()
                        .map(one ->
                                one.type() + withoutNodes(one.settings().node().toString()))),
                fingerprint(Stream.of(
                        entryPoint.asDefault(),
                        entryPoint.redirect().isPresent(),
                        entryPoint.tlsOptions().orElse(""),
                        publicProxies(entryPoint.forwardedHeaders()),
                        publicProxies(entryPoint.proxyProtocol()))));
    }

    /** Single addresses are left out: they may be nodes that are just being added or removed. */
    private static List<String> publicProxies(EntryPoint.Trust trust) {
        return TraefikCapabilitiesReader.ranges(trust).stream()
                .filter(range -> range.contains("/") && !isPrivate(range))
                .sorted()
                .toList();
    }

    private static boolean isPrivate(String range) {
        return range.equals("localhost")
                || AddressRange.parse(range)
                        .filter(one -> one.isWithin(AddressRange.PRIVATE))
                        .isPresent();
    }

    private String withoutNodes(String definition) {
        return nodes.stream()
                .reduce(definition, (text, node) -> text.replaceAll("//\\[?" + Pattern.quote(node) + "\\b", "//node"));
    }

    private static String fingerprint(Stream<?> parts) {
        return HexFormat.of()
                .formatHex(Sha256.digest().digest(parts.toList().toString().getBytes(StandardCharsets.UTF_8)), 0, 4);
    }
}
