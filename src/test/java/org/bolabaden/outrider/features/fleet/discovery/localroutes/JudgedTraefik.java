package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterSharingRules.Judged;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/** The Traefik of node1 as its API lists it. A test adds entry points and routers, and reads what the node shares. */
public final class JudgedTraefik {
    public static final String HOST = "Host(`a.example.org`)";

    private static final String SERVICES = """
            - {name: app@docker, loadBalancer: {servers: [{url: "http://app:8080"}]}}
            - {name: grpc@docker, loadBalancer: {servers: [{url: "h2c://grpc:9000"}]}}
            - {name: noop@internal}
            """;
    private static final String MIDDLEWARES = """
            - {name: zip@docker, compress: {}}
            - {name: strip@docker, stripPrefix: {prefixes: [/x]}}
            - {name: chained@docker, chain: {middlewares: [zip, strip]}}
            - {name: basic@docker, basicAuth: {users: [x]}}
            - {name: hiding@docker, basicAuth: {users: [x], removeHeader: true}}
            - {name: moved@docker, redirectRegex: {regex: a, replacement: b}}
            - {name: nodes@docker, ipAllowList: {sourceRange: [10.8.0.0/24]}}
            - {name: bans@docker, plugin: {bouncer: {mode: live}}}
            - {name: same@docker, plugin: {bouncer: {mode: live}}}
            - {name: oidc@docker, plugin: {oidc: {issuer: a}}}
            - {name: bouncer@docker, forwardAuth: {address: "http://bans"}}
            - {name: sso@docker, forwardAuth: {address: "http://login"}}
            - {name: gate@docker, forwardAuth: {address: "http://login"}}
            - {name: wide@docker, ipAllowList: {sourceRange: [10.0.0.0/8]}}
            - {name: deep@docker, ipAllowList: {sourceRange: [10.8.0.0/24], ipStrategy: {depth: 1}}}
            - {name: lax@docker, plugin: {bouncer: {mode: none}}}
            """;

    private final Map<String, String> entryPoints = new TreeMap<>();
    private final List<String> routers = new ArrayList<>();

    /** A Traefik with the entry points web and websecure. */
    public static JudgedTraefik usual() {
        return new JudgedTraefik().entryPoint("web", "address: ':80'").entryPoint("websecure", "address: ':443'");
    }

    /** Adds an entry point, or replaces the one of that name. */
    JudgedTraefik entryPoint(String name, String keys) {
        entryPoints.put(name, "- {name: %s, %s}".formatted(name, keys));
        return this;
    }

    /** Adds a router with TLS at websecure. */
    public JudgedTraefik secure(String name, String rule, String keys) {
        return router(name, rule, "entryPoints: [websecure], tls: {}, " + keys);
    }

    public JudgedTraefik router(String name, String rule, String keys) {
        routers.add("- {name: %s@docker, rule: '%s', %s}".formatted(name, rule, keys));
        return this;
    }

    public TraefikConfig config() {
        return Configs.api(String.join("\n", entryPoints.values()), String.join("\n", routers), SERVICES, MIDDLEWARES);
    }

    Judged judged() {
        TraefikConfig config = config();
        NodePublicEntryPoints entryPoints = NodePublicEntryPoints.find(
                URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, config.entryPoints());
        return new RouterSharingRules(TestRoutes.HERE, DiscoveryRules.ALL, TestRoutes.NODES)
                .judge(config, entryPoints, TestRoutes.NOW);
    }

    /** The shared route of the router {@code app}. */
    public NodeRoute app() {
        return judged().shared().stream()
                .filter(route -> route.router().equals("app@docker"))
                .findFirst()
                .orElseThrow();
    }
}
