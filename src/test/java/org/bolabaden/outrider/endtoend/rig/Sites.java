package org.bolabaden.outrider.endtoend.rig;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Containers with the simplest labels: a site called {@code shop} is the container, router and service of
 * shop.example.org.
 */
public final class Sites {
    private static final AtomicInteger MARKERS = new AtomicInteger();

    private Sites() {}

    public static String url(String site) {
        return "https://" + site + ".example.org/";
    }

    /** The label that gives a container the site's host. */
    public static String rule(String site) {
        return "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(site);
    }

    /** Starts the site on the node, with TLS at all entry points. */
    public static void publish(FleetNode node, String site) {
        publish(node, site, "tls: {}");
    }

    /** Starts the site with those keys in its router, beside the rule and the service. */
    public static void publish(FleetNode node, String site, String routerKeys) {
        publish(node, site, routerKeys, node.service(site));
    }

    /** Starts the site with those router keys and the test's own service, given as one line of YAML. */
    public static void publish(FleetNode node, String site, String routerKeys, String service) {
        node.label(site, """
                http:
                  routers: {%1$s: {rule: 'Host(`%1$s.example.org`)', service: %1$s, %2$s}}
                  services: {%1$s: %3$s}
                """.formatted(site, routerKeys, service));
    }

    /** A service that leads to that port of the node. */
    public static String serviceAt(int port) {
        return "{loadBalancer: {servers: [{url: 'http://127.0.0.1:%d'}]}}".formatted(port);
    }

    /**
     * Waits until the node has acted on all labels that the owner has now, so that a test can assert what is not
     * served. It publishes one more site and waits for that.
     */
    public static void awaitHeard(Fleet fleet, FleetNode owner, FleetNode node) {
        String marker = "marker" + MARKERS.incrementAndGet();
        publish(owner, marker);
        fleet.client(Source.STRANGER).awaitStatus(200, node, url(marker));
    }
}
