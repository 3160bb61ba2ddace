package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Builds what a node's Traefik lists. By default it has the entry point for clients, which trusts the other nodes. A
 * router is for {@link #HOST} at that entry point, unless its keys say otherwise.
 */
final class NodeTraefik {
    static final String HOST = "store.example.org";
    static final PassthroughName STORE = new PassthroughName(HOST, PassthroughName.CLIENTS);
    static final String TRUSTS = "proxyProtocol: {trustedIPs: [10.8.0.0/24]}";
    static final String WEBSECURE = "{name: websecure, address: ':443', " + TRUSTS + "}";
    /** The keys of an HTTP router that asks for a client certificate. */
    static final String CERTIFICATE = "tls: {options: staff@file}";

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final List<JsonNode> TCP_SERVICES = list("""
            {name: app@docker, loadBalancer: {servers: [{address: '172.18.0.2:6379'}]}},
            {name: other@docker, loadBalancer: {servers: [{address: '172.18.0.3:6379'}]}},
            {name: told@docker, loadBalancer: {proxyProtocol: {version: 2}, servers: [{address: '172.18.0.5:6379'}]}},
            {name: stopped@docker, loadBalancer: {servers: []}}""");
    private static final List<JsonNode> HTTP_SERVICES =
            list("{name: app@docker, loadBalancer: {servers: [{url: 'http://172.18.0.4:80'}]}}");

    private final List<JsonNode> tcp = new ArrayList<>();
    private final List<JsonNode> http = new ArrayList<>();
    private String entryPoints = WEBSECURE;
    private Optional<Boolean> oldRules = Optional.empty();
    private Optional<TraefikVersion> version = Optional.empty();
    private boolean writesRouters = true;

    /** Hosts below {@code local.example.org} are each node's own, and an entry point must trust 10.8.0.0/24. */
    private record Policy(boolean writesRouters) implements PassthroughSharingPolicy {
        @Override
        public CopyPolicy copyPolicy(String host) {
            return CopyPolicy.UNSAID;
        }

        @Override
        public Optional<String> whyOwn(String host) {
            return Optional.of("each node has its own").filter(_ -> host.endsWith(".local.example.org"));
        }

        @Override
        public boolean needsOwnersTls(Router router) {
            return router.hasOwnTlsOptions();
        }

        @Override
        public Optional<String> whyUntrusted(EntryPoint entryPoint) {
            return Optional.of(entryPoint.name() + " does not trust all nodes")
                    .filter(_ -> !entryPoint.proxyProtocol().trustedIps().contains("10.8.0.0/24"));
        }
    }

    static NodeTraefik traefik() {
        return new NodeTraefik();
    }

    NodeTraefik entryPoints(String... all) {
        entryPoints = String.join(", ", all);
        return this;
    }

    NodeTraefik tcp(String name, String keys) {
        tcp.add(router(name, "rule: 'HostSNI(`" + HOST + "`)', tls: {passthrough: true}", keys));
        return this;
    }

    NodeTraefik https(String name, String keys) {
        http.add(router(name, "rule: 'Host(`" + HOST + "`)', tls: {}", keys));
        return this;
    }

    NodeTraefik release(String text) {
        version = TraefikVersion.parse(text);
        return this;
    }

    NodeTraefik readingOldRules() {
        oldRules = Optional.of(true);
        return this;
    }

    NodeTraefik withoutTemplate() {
        writesRouters = false;
        return this;
    }

    TraefikConfig config() {
        return ApiConfigParser.read(
                list(entryPoints),
                new ApiConfigParser.Lists(http, HTTP_SERVICES, List.of()),
                new ApiConfigParser.Lists(
                        tcp, TCP_SERVICES, list("{name: lan@docker, ipAllowList: {sourceRange: [10.0.0.0/8]}}")),
                oldRules);
    }

    PassthroughRouteClassifier names() {
        return new PassthroughRouteClassifier(config(), version, Optional.of("websecure"), new Policy(writesRouters));
    }

    private static JsonNode router(String name, String defaults, String keys) {
        ObjectNode router = (ObjectNode)
                read("{name: " + name + "@docker, service: app, entryPoints: [websecure], " + defaults + "}");
        router.setAll((ObjectNode) read("{" + keys + "}"));
        return router;
    }

    private static List<JsonNode> list(String items) {
        return read("[" + items + "]").valueStream().toList();
    }

    private static JsonNode read(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (IOException wrong) {
            throw new UncheckedIOException(wrong);
        }
    }
}
