package org.bolabaden.outrider.features.fleet.traefik;

/**
 * What Traefik counts some requests under.
 *
 * @param router the router's full name; empty if Traefik counts by service alone
 * @param service the full name of the service
 * @param failed whether the requests were answered with 5xx
 */
public record TraefikMetricKey(String router, String service, boolean failed) {}
