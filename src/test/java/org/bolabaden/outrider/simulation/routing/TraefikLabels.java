package org.bolabaden.outrider.simulation.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/** Makes what Traefik's API lists for a node's containers. */
final class TraefikLabels {

    /** The user's own file in Traefik's directory. */
    static final TraefikConfig USERS_FILE = FileConfigParser.read(
            "staff.yaml",
            "tls: {options: {staff: {clientAuth: {caFiles: [/staff.pem], clientAuthType: RequireAndVerifyClientCert}}}}");

    private static final List<JsonNode> ENTRY_POINTS = list("""
            {name: web, address: ':80'},
            {name: websecure, address: ':443',
             forwardedHeaders: {trustedIPs: [10.8.0.0/24]}, proxyProtocol: {trustedIPs: [10.8.0.0/24]}}""");

    // This address list has the nodes, so a stranger passes it if a hop hides his address.
    private static final List<JsonNode> HTTP_MIDDLEWARES = list("""
            {name: login@docker, basicAuth: {users: [staff]}},
            {name: office@docker, ipAllowList: {sourceRange: [198.51.100.0/24, 10.8.0.0/24]}},
            {name: pool@docker, headers: {customRequestHeaders: {X-Outrider-Copies: pool}}},
            {name: one@docker, headers: {customRequestHeaders: {X-Outrider-Copies: one-at-a-time}}}""");
    private static final List<JsonNode> TCP_MIDDLEWARES =
            list("{name: office@docker, ipAllowList: {sourceRange: [198.51.100.0/24]}}");

    // Each node keeps one container of its own. A provider that loses all routers counts as broken, and its routes are
    // kept.
    private static final JsonNode OWN_ROUTER =
            yaml("{name: logs@docker, service: logs, entryPoints: [websecure]," + " tls: {}, rule: 'Host(`logs`)'}");
    private static final JsonNode OWN_SERVICE =
            yaml("{name: logs@docker, loadBalancer: {servers: [{url: 'http://172.18.0.99:80'}]}}");

    private TraefikLabels() {}

    /** Returns the configuration that the API shows while these containers run. */
    static TraefikConfig of(List<Instance> running) {
        List<JsonNode> httpRouters = new ArrayList<>(List.of(OWN_ROUTER));
        List<JsonNode> httpServices = new ArrayList<>(List.of(OWN_SERVICE));
        List<JsonNode> tcpRouters = new ArrayList<>();
        List<JsonNode> tcpServices = new ArrayList<>();
        for (Instance container : running) {
            Image image = container.image();
            if (image.label == Image.Label.TCP_ROUTER) {
                tcpRouters.add(router(image, "HostSNI"));
                tcpServices.add(service(image, "address: '172.18.0.2:6379'"));
            } else if (image.label == Image.Label.HTTP_ROUTER || image.label == Image.Label.CLIENT_CERTIFICATE) {
                httpRouters.add(router(image, "Host"));
                httpServices.add(service(image, "url: 'http://172.18.0.3:80'"));
            }
        }
        return ApiConfigParser.read(
                        ENTRY_POINTS,
                        new ApiConfigParser.Lists(httpRouters, httpServices, HTTP_MIDDLEWARES),
                        new ApiConfigParser.Lists(tcpRouters, tcpServices, TCP_MIDDLEWARES),
                        Optional.of(false))
                .withTlsOptionsOf(USERS_FILE);
    }

    private static JsonNode router(Image image, String matcher) {
        ObjectNode router =
                (ObjectNode) yaml("{name: %s@docker, service: %s, entryPoints: [websecure], tls: {}, rule: '%s(`%s`)'}"
                        .formatted(image.containerName(), image.containerName(), matcher, Image.HOST));
        return router.setAll((ObjectNode) yaml("{" + image.routerKeys() + "}"));
    }

    private static JsonNode service(Image image, String server) {
        return yaml("{name: %s@docker, loadBalancer: {servers: [{%s}]}}".formatted(image.containerName(), server));
    }

    private static List<JsonNode> list(String items) {
        return yaml("[" + items + "]").valueStream().toList();
    }

    private static JsonNode yaml(String text) {
        return FileConfigParser.yaml(text).node();
    }
}
