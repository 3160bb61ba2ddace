package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;

/**
 * Containers behind TCP routers. A site called {@code store} is the container, router and service of store.example.org.
 */
public final class PassthroughSites {
    private PassthroughSites() {}

    /** The file with the TLS options {@code visitors}, which insist on a certificate of the fleet's CA. */
    public static String tlsOptions(Fleet fleet) {
        return "tls: {options: {visitors: {clientAuth: {caFiles: [%s], clientAuthType: RequireAndVerifyClientCert}}}}"
                .formatted(fleet.pki().ca());
    }

    /** The address of a container that speaks plain HTTP, or TLS. */
    public static String address(FleetNode node, String container, boolean tls) {
        return URI.create(node.container(container)).getHost() + ":" + (tls ? node.tlsPort() : EchoApplication.PORT);
    }

    /** Starts a container that ends TLS itself. */
    public static void publish(FleetNode node, String site) {
        publish(node, site, "", "entryPoints: [websecure], tls: {passthrough: true}", address(node, site, true));
    }

    /**
     * Starts one with a router of the test's own, which may use the middleware {@code SITE-lan}.
     *
     * @param condition stands behind {@code HostSNI} in the rule
     */
    public static void publish(FleetNode node, String site, String condition, String routerKeys, String address) {
        node.label(site, """
                tcp:
                  routers: {%1$s: {rule: 'HostSNI(`%1$s.example.org`)%2$s', service: %1$s, %3$s}}
                  middlewares: {%1$s-lan: {ipAllowList: {sourceRange: [%5$s]}}}
                  services: {%1$s: {loadBalancer: {servers: [{address: '%4$s'}]}}}
                """.formatted(site, condition, routerKeys, address, Fleet.PRIVATE_NETWORK));
    }

    /** The response on a connection of its own. */
    public static ClientResponse ask(Fleet fleet, Source source, FleetNode node, ClientRequest request) {
        try (FleetClient client = fleet.newClient(source)) {
            return client.ask(node, request);
        }
    }

    /** Waits until a stranger's new connection to the node ends at the owner's container. */
    public static void awaitServed(Fleet fleet, FleetNode node, String site, FleetNode owner) {
        Reports.eventually(() -> assertThat(ask(fleet, Source.STRANGER, node, ClientRequest.of(Sites.url(site)))
                        .seen("node"))
                .as(() -> site + " at " + node + ": " + entry(node, site))
                .isEqualTo(owner.name()));
    }

    /** Returns the site's entry under {@code passed} in {@code discovered}, or a missing JSON node. */
    public static JsonNode entry(FleetNode node, String site) {
        return Reports.discovered(node)
                .path("passed")
                .valueStream()
                .filter(entry -> entry.path("host").asText().equals(site + ".example.org"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
