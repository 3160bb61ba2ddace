package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The routers that pass connections through to other nodes, in a file of their own beside the output. Every
 * Traefik 3 takes it.
 *
 * <p>The services ask for the PROXY protocol by a key that Traefik has warned of since 3.5.2. Its successor, in a
 * servers transport, makes an earlier Traefik drop its whole directory, and a transport without that successor switches
 * the old key off.
 *
 * @param probeEntryPoints the entry points at which other nodes test their connection to this node, by port
 * @param version a number by which Traefik's API shows that it has loaded this file
 * @param oldRules whether Traefik reads rules as Traefik 2 did
 */
public record PassthroughRouters(
        List<Tcp> tcp,
        List<Misdirected> misdirected,
        Map<Integer, String> probeEntryPoints,
        long version,
        boolean oldRules)
        implements OutriderOwnedRouters {
    /** Begins the name of a router whose connections come back to this node, and so need no lease. */
    public static final String OWN = "own:";

    private static final String PREFIX = ":passed:";
    private static final String MISDIRECTED = ":passed:misdirected";

    private static final String CLOSED = ":passed:closed:";
    private static final String TO = ":passed:to:";
    private static final String BACK = ":passed:back:";
    private static final Pattern RELAY = Pattern.compile("(?:" + TO + "|" + BACK + ")(127[0-9.]+):([0-9]{1,5})");
    private static final int PROBE_PRIORITY = 1_000_000;

    /**
     * A TCP router that passes TLS through.
     *
     * @param owner the node or relay that gets the connections, with the client's address; empty if they are closed
     */
    public record Tcp(String name, String rule, int priority, String entryPoint, Optional<Endpoint> owner) {

        /** Returns this router with another destination. */
        public Tcp to(Endpoint other) {
            return new Tcp(name, rule, priority, entryPoint, Optional.of(other));
        }
    }

    /**
     * An HTTP router that answers 421, upon which a browser opens a connection of its own for that host.
     *
     * @param condition what its rule asks besides the host; empty if it asks nothing else
     */
    public record Misdirected(String name, String host, String condition, int priority, String entryPoint) {}

    /** Returns the server name whose connections Traefik closes at the entry point with that port, and at no other. */
    public static String entryPointTest(int port) {
        return "port-" + port + ".outrider.invalid";
    }

    /** Returns true if the file in Traefik's directory passes connections to another node. */
    public static boolean passesOn(List<NodeSettings.Template> templates) throws IOException {
        return written(templates).contains(TO);
    }

    /** Returns true if the file that Traefik has loaded passes connections to another node. */
    public static boolean passesOn(TraefikApi api) throws IOException {
        return api.entries("tcp/services", api.pages("tcp/services", TO)).stream()
                .anyMatch(service -> service.path("name").asText().startsWith(TO));
    }

    /** Returns the loopback addresses to which the file in Traefik's directory passes connections. */
    public static Set<Endpoint> relays(List<NodeSettings.Template> templates) throws IOException {
        return RELAY.matcher(written(templates))
                .results()
                .map(found -> new Endpoint(found.group(1), Integer.parseInt(found.group(2))))
                .collect(Collectors.toSet());
    }

    private static String written(List<NodeSettings.Template> templates) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path output : DynamicConfigFileReader.outputs(templates)) {
            Path file = OutriderOwnedRouterFile.PASSED.beside(output);
            if (Files.exists(file)) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    /**
     * Returns the number that identifies the version of outrider-passed.yaml that Traefik has loaded; empty if it has
     * loaded none.
     */
    public static OptionalLong loadedVersion(TraefikApi api) throws IOException {
        return api.entries("tcp/services", api.pages("tcp/services", CLOSED)).stream()
                .map(service -> service.path("name").asText())
                .filter(name -> name.matches(CLOSED + "[0-9]{1,18}@file"))
                .mapToLong(name -> Long.parseLong(name.substring(CLOSED.length(), name.indexOf('@'))))
                .min();
    }

    /** Returns the {@link Tcp#name} of each of these routers that passes connections to another node. */
    public static Set<String> passingOn(Collection<Router> read) {
        return read.stream()
                .filter(router -> router.enabled()
                        && router.name().startsWith(PREFIX)
                        && router.service().startsWith(TO))
                .map(router -> router.name().substring(PREFIX.length()).replaceFirst("@file$", ""))
                .collect(Collectors.toSet());
    }

    public boolean isEmpty() {
        return !hasTcpRouters() && misdirected.isEmpty();
    }

    private boolean hasTcpRouters() {
        return !tcp.isEmpty() || !probeEntryPoints.isEmpty();
    }

    @Override
    public OutriderOwnedRouterFile file() {
        return OutriderOwnedRouterFile.PASSED;
    }

    @Override
    public String text() {
        RouterYamlBuilder file =
                new RouterYamlBuilder("these connections are passed through to the nodes that have their names.");
        file.define(
                ConfigElementKind.TCP_SERVICE, CLOSED + version, Map.of("loadBalancer", Map.of("servers", List.of())));
        Stream.concat(tcp.stream(), probeRouters()).forEach(router -> add(router, file));
        misdirected.forEach(router -> add(router, file));
        return file.text();
    }

    private Stream<Tcp> probeRouters() {
        return probeEntryPoints.entrySet().stream()
                .map(probe -> new Tcp(
                        "proof:" + probe.getKey(),
                        "HostSNI(`%s`) || (HostSNI(`%s`) && ClientIP(`%s`))"
                                .formatted(
                                        entryPointTest(probe.getKey()),
                                        HopProbeRouters.SOURCE,
                                        HopProbeRouters.MADE_UP),
                        PROBE_PRIORITY,
                        probe.getValue(),
                        Optional.empty()));
    }

    private void add(Tcp router, RouterYamlBuilder file) {
        String service = router.owner()
                .map(owner -> (router.name().startsWith(OWN) ? BACK : TO) + owner.host() + ":" + owner.port())
                .orElse(CLOSED + version);
        file.add(OutriderOwnedRouter.tcp(PREFIX + router.name(), router.rule(), router.priority(), service)
                .at(List.of(router.entryPoint()))
                .passingTlsThrough());
        router.owner()
                .map(owner ->
                        Map.of("proxyProtocol", Map.of("version", 2), "servers", List.of(Map.of("address", owner))))
                .ifPresent(balancer ->
                        file.define(ConfigElementKind.TCP_SERVICE, service, Map.of("loadBalancer", balancer)));
    }

    /**
     * Adds an HTTP router that answers 421 (Misdirected Request) for a passed-through host, by an address list that
     * matches no client. It has a dummy {@code Host}, since a rule without one takes the connections of
     * {@code HostSNI(`*`)}.
     */
    private void add(Misdirected router, RouterYamlBuilder file) {
        String host = OutriderOwnedRouter.hostByPattern(router.host());
        String rule = "Host(`misdirected.outrider.invalid`) || "
                + (router.condition().isEmpty() ? host : "(" + host + " && (" + router.condition() + "))");
        file.add(OutriderOwnedRouter.http(PREFIX + router.name(), rule, router.priority(), "noop@internal")
                        .at(List.of(router.entryPoint()))
                        .withTls()
                        .with("middlewares", List.of(MISDIRECTED))
                        .inNewSyntax(oldRules))
                .define(
                        ConfigElementKind.HTTP_MIDDLEWARE,
                        MISDIRECTED,
                        Map.of(
                                "ipAllowList",
                                Map.of("sourceRange", List.of(HopProbeRouters.MADE_UP), "rejectStatusCode", 421)));
    }
}
