package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The Traefik routers that let a node pass an ACME HTTP-01 challenge, whichever node the
 * CA connects to.
 *
 * <p>They send the challenge request to Outrider, which asks all nodes for the response. While Outrider is down,
 * Traefik answers its own challenges as it does without these routers.
 *
 * @param entryPoints the entry points at which Traefik answers challenges
 * @param relay the address at which Outrider answers challenges
 * @param oldRules true if Traefik reads rules in the syntax of Traefik 2
 * @param marked true if all nodes mark their requests, so that {@link #HEADER} need not count from a client
 */
public record AcmeChallengeRelayRouters(List<String> entryPoints, Endpoint relay, boolean oldRules, boolean marked)
        implements OutriderOwnedRouters {
    /** The path at which a CA fetches an HTTP-01 challenge. */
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

    private static final String OWN_HANDLER = "acme-http@internal";
    private static final int PRIORITY = 1_000_000;

    @Override
    public OutriderOwnedRouterFile file() {
        return OutriderOwnedRouterFile.CHALLENGES;
    }

    @Override
    public String text() {
        String header = oldRules ? "Headers" : "Header";
        String ofNode = marked
                ? " && " + header + "Regexp(`" + HopHeaders.SECRET + "`, `^" + HopHeaders.SECRET_PREFIX + "`)"
                : "";
        String path = "PathPrefix(`" + PATH + "`) && ";
        String ofClient = path + "!(" + header + "Regexp(`" + HEADER + "`, `.`)" + ofNode + ")";
        String ofOutrider = path + header + "(`" + HEADER + "`, `" + OF_TRAEFIK + "`)" + ofNode;
        Map<String, Object> balancer = Map.of(
                "servers", List.of(Map.of("url", "http://" + relay)),
                "healthCheck", Map.of("path", PING, "interval", "3s", "timeout", "2s"));
        return new RouterYamlBuilder("challenges of HTTP-01 are answered for all nodes.")
                .add(OutriderOwnedRouter.http(":acme", ofClient, PRIORITY, ":acme")
                        .at(entryPoints))
                .add(OutriderOwnedRouter.http(":acme:here", ofOutrider, PRIORITY, OWN_HANDLER)
                        .at(entryPoints))
                .define(
                        ConfigElementKind.HTTP_SERVICE,
                        ":acme",
                        Map.of("failover", Map.of("service", ":acme:all", "fallback", OWN_HANDLER)))
                .define(ConfigElementKind.HTTP_SERVICE, ":acme:all", Map.of("loadBalancer", balancer))
                .text();
    }
}
