package org.bolabaden.outrider.features.fleet.traefik.model;

/** Names a route as its owner would. The service of a path is called after its router, which he may never have named. Pure. */
public final class SiteTitle {

    private SiteTitle() {}

    /** Returns the host and the path that the rule takes, or else the service's name. */
    public static String of(String service, String rule) {
        String host = hostOf(service);
        return host.equals(service)
                ? service
                : Rule.readOrGuess(rule)
                        .examplePath(host)
                        .filter(path -> !path.equals("/"))
                        .map(host::concat)
                        .orElse(service);
    }

    /** Returns the host in the name of a route's service. */
    public static String hostOf(String service) {
        return service.split("_", 2)[0];
    }
}
