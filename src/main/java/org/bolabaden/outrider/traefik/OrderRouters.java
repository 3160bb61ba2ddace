package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.util.Collection;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.render.Quoting;

/**
 * The routers that lead an authority's HTTP-01 challenges to Outrider. They exist only while a node of the fleet orders, and only for the
 * names that it orders, so that a container or a resolver that gets certificates of its own is left alone.
 */
public final class OrderRouters {
    static final String NAME = "outrider-orders.yaml";

    private static final RouterFile FILE = new RouterFile(NAME);
    // The priority of the order routers: above any that a label is likely to have, and within what Traefik allows on
    // every machine.
    private static final int PRIORITY = 2_000_000_000;

    private OrderRouters() {}

    /**
     * Writes the routers for the ordered names into Traefik's directory.
     *
     * @param names valid host names
     * @param listener where Outrider answers challenges
     */
    public static void write(NodeSettings settings, Collection<String> names, Endpoint listener) throws IOException {
        FILE.write(settings.templates(), text(settings.traefik(), names, listener));
    }

    /** Removes the file with the order routers, if it exists. */
    public static void remove(NodeSettings settings) throws IOException {
        FILE.remove(settings.templates());
    }

    /**
     * Returns the file with two routers. The second is for an entry point that redirects everything to HTTPS. Neither
     * names its hosts by {@code Host}: Traefik would drop the TLS options of a host's own router when another one has
     * other options, and would ask its resolver for a certificate. A plain name in {@code HostRegexp} is read by both
     * syntaxes of rules.
     */
    private static String text(NodeSettings.Traefik traefik, Collection<String> names, Endpoint listener) {
        String hosts = names.stream().map(name -> "HostRegexp(`" + name + "`)").collect(Collectors.joining(" || "));
        return """
                # Written by Outrider while the fleet orders certificates for these names.
                http:
                  routers:
                    ":acme:order":
                      rule: "PathPrefix(`%1$s`) && (%2$s)"
                      priority: %3$s
                      entryPoints: [%4$s]
                      service: ":acme:order"
                    ":acme:order:tls":
                      rule: "PathPrefix(`%1$s`) && (%2$s)"
                      priority: %3$s
                      entryPoints: [%5$s]
                      service: ":acme:order"
                      tls: {}
                  services:
                    ":acme:order":
                      loadBalancer:
                        servers: [{url: "http://%6$s"}]
                """.formatted(
                        ChallengeRouters.PATH,
                        hosts,
                        PRIORITY,
                        traefik.httpEntryPoint().map(Quoting::yaml).orElse(""),
                        traefik.httpsEntryPoint().map(Quoting::yaml).orElse(""),
                        listener)
                .replace("      entryPoints: []\n", "");
    }
}
