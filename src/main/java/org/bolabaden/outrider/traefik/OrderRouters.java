package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.util.Collection;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.render.Quoting;
import org.bolabaden.outrider.traefik.model.TlsEntryPoints;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

/**
 * The routers that lead an authority's HTTP-01 challenges to Outrider. They exist only while a node of the fleet orders, and only for the
 * names that it orders, so that a container or a resolver that gets certificates of its own is left alone.
 */
public final class OrderRouters {
    static final String NAME = "outrider-orders.yaml";

    private static final RouterFile FILE = new RouterFile(NAME);
    // The priority of the routers for ACME challenges: above any that a label is likely to set, and within what Traefik
    // allows on every machine.
    private static final int PRIORITY = 2_000_000_000;

    private OrderRouters() {}

    /**
     * Writes the Traefik routers that send HTTP-01 challenges to Outrider, for the host names whose certificates are
     * being ordered.
     *
     * @param names valid host names
     * @param listener where Outrider answers challenges
     * @param running Traefik's configuration, as far as its API has shown it
     */
    public static void write(NodeSettings settings, Collection<String> names, Endpoint listener, TraefikConfig running)
            throws IOException {
        FILE.write(settings.templates(), text(settings.traefik(), names, listener, running));
    }

    /** Removes outrider-orders.yaml, the Traefik routers for the challenges of certificate orders, if it exists. */
    public static void remove(NodeSettings settings) throws IOException {
        FILE.remove(settings.templates());
    }

    /**
     * Returns the YAML of two routers for ACME challenges: one for HTTP, and one for HTTPS in case HTTP is redirected.
     *
     * <p>Both use {@code HostRegexp} with plain names, which Traefik's old and new rule syntax both read. With
     * {@code Host}, Traefik would drop the differing TLS options of the host's usual router, and would ask its resolver
     * for a certificate.
     */
    private static String text(
            NodeSettings.Traefik traefik, Collection<String> names, Endpoint listener, TraefikConfig running) {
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
                        Quoting.yaml(traefik.httpsEntryPoint()
                                .or(() -> TlsEntryPoints.forHttps(running))
                                .orElse(TlsEntryPoints.USUAL)),
                        listener)
                .replace("      entryPoints: []\n", "");
    }
}
