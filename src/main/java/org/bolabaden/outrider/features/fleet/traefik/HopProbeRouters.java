package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The Traefik routers with which nodes test their connections to each other, in a file of their own.
 *
 * <p>A node sends a TLS ClientHello with a special server name, one for each property to test. If the router
 * {@code :hop:proof} matches, Traefik closes the connection, which means yes; a TLS response means no. No name leads to
 * an application: {@code :hop:listener} forwards to HAProxy, which takes the ClientHello for a bad request.
 *
 * <p>They are TCP routers, because an auth middleware or an address list at the entry point would answer before any
 * HTTP router.
 *
 * @param entryPoints the entry points for clients
 * @param nodes the addresses of all nodes
 * @param listener where HAProxy listens for the PROXY hop; empty if it does not
 */
public record HopProbeRouters(List<String> entryPoints, List<String> nodes, Optional<Endpoint> listener)
        implements OutriderOwnedRouters {
    /**
     * The TLS server name that tests whether an address is an entry point for clients. Traefik closes the connection
     * only if it is.
     */
    public static final String ENTRY_POINT_TEST = "door.outrider.invalid";

    /**
     * The TLS server name with which a node tests whether a peer's Traefik sees it come from a node's address. Traefik
     * closes the connection if so.
     */
    public static final String NODE = "node.outrider.invalid";

    /**
     * The TLS server name that tests whether Traefik trusts a PROXY header. The test claims the client address
     * {@link #MADE_UP}, and Traefik closes the connection if it believes that.
     */
    public static final String SOURCE = "source.outrider.invalid";

    /** The server name whose connections Traefik hands to this node's HAProxy. */
    public static final String LISTENER = "listener.outrider.invalid";

    /** An address that no machine has (RFC 5737). */
    public static final String MADE_UP = "192.0.2.77";

    private static final int PRIORITY = 1_000_000;

    /** Returns true if Outrider writes files for a Traefik, so that the hop routers can be written beside them. */
    public static boolean canBeWritten(List<NodeSettings.Template> templates) {
        return !DynamicConfigFileReader.outputs(templates).isEmpty();
    }

    @Override
    public OutriderOwnedRouterFile file() {
        return OutriderOwnedRouterFile.HOP;
    }

    @Override
    public String text() {
        String rule = Stream.concat(
                        Stream.of("HostSNI(`" + ENTRY_POINT_TEST + "`)", from(SOURCE, MADE_UP)),
                        nodes.stream().map(node -> from(NODE, node)))
                .collect(Collectors.joining(" || "));
        RouterYamlBuilder file = new RouterYamlBuilder("with these routers the nodes prove their ways to each other.");
        add(file, ":hop:proof", rule, entryPoints, List.of());
        listener.ifPresent(bind -> add(
                file, ":hop:listener", "HostSNI(`" + LISTENER + "`)", entryPoints, List.of(Map.of("address", bind))));
        return file.text();
    }

    private static String from(String name, String address) {
        return "(HostSNI(`" + name + "`) && ClientIP(`" + address + "`))";
    }

    private static void add(
            RouterYamlBuilder file, String name, String rule, List<String> entryPoints, List<?> servers) {
        file.add(OutriderOwnedRouter.tcp(name, rule, PRIORITY, name)
                        .at(entryPoints)
                        .passingTlsThrough())
                .define(ConfigElementKind.TCP_SERVICE, name, Map.of("loadBalancer", Map.of("servers", servers)));
    }
}
