package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.Hops;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.render.Quoting;

/**
 * Writes outrider-acme.yaml: the Traefik routers that let a node pass an ACME HTTP-01 challenge, whichever node the
 * certificate authority connects to.
 *
 * <p>They send the challenge request to Outrider, which asks all nodes for the answer. While Outrider is down, Traefik
 * answers its own challenges as it does without these routers.
 */
public final class ChallengeRouters {
    /** The path at which a certificate authority fetches an HTTP-01 challenge. */
    public static final String PATH = "/.well-known/acme-challenge/";
    /** The header that marks Outrider's own challenge requests, so that Traefik does not send them back to Outrider. */
    public static final String HEADER = "X-Outrider-Challenge";
    /**
     * The value of {@link #HEADER} that sends a challenge request to Traefik's built-in ACME handler. With any other
     * value, the request goes to the host's usual router.
     */
    public static final String OF_TRAEFIK = "traefik";
    /** The path at which Traefik checks Outrider's health. */
    public static final String PING = "/ping";

    private static final RouterFile FILE = new RouterFile("outrider-acme.yaml");

    private ChallengeRouters() {}

    /**
     * Writes the challenge routers into Traefik's directory.
     *
     * @param entryPoints the entry points at which Traefik answers challenges
     * @param relay the address at which Outrider answers challenges
     * @param oldRules true if Traefik reads rules in the syntax of Traefik 2
     * @param marked true if all nodes mark their requests, so that {@link #HEADER} need not count from a visitor
     * @throws IOException when the file cannot be written
     */
    public static void write(
            List<NodeSettings.Template> templates,
            List<String> entryPoints,
            Endpoint relay,
            boolean oldRules,
            boolean marked)
            throws IOException {
        FILE.write(templates, text(entryPoints, relay, oldRules, marked));
    }

    /**
     * Removes the file with the challenge routers, if it exists.
     *
     * @throws IOException when the file cannot be removed
     */
    public static void remove(List<NodeSettings.Template> templates) throws IOException {
        FILE.remove(templates);
    }

    private static String text(List<String> entryPoints, Endpoint relay, boolean oldRules, boolean marked) {
        String header = oldRules ? "Headers" : "Header";
        String ofNode = marked ? " && " + header + "Regexp(`" + Hops.MARK + "`, `^" + Hops.MARK_PREFIX + "`)" : "";
        return """
                # Written by Outrider: challenges of HTTP-01 are answered for all nodes.
                http:
                  routers:
                    ":acme":
                      rule: "PathPrefix(`%1$s`) && !(%7$sRegexp(`%2$s`, `.`)%8$s)"
                      priority: 1000000
                      entryPoints: [%4$s]
                      service: ":acme"
                    ":acme:here":
                      rule: "PathPrefix(`%1$s`) && %7$s(`%2$s`, `%3$s`)%8$s"
                      priority: 1000000
                      entryPoints: [%4$s]
                      service: "acme-http@internal"
                  services:
                    ":acme":
                      failover: {service: ":acme:all", fallback: "acme-http@internal"}
                    ":acme:all":
                      loadBalancer:
                        servers: [{url: "http://%5$s"}]
                        healthCheck: {path: "%6$s", interval: "3s", timeout: "2s"}
                """.formatted(
                        PATH,
                        HEADER,
                        OF_TRAEFIK,
                        entryPoints.stream().map(Quoting::yaml).collect(Collectors.joining(", ")),
                        relay,
                        PING,
                        header,
                        ofNode);
    }
}
