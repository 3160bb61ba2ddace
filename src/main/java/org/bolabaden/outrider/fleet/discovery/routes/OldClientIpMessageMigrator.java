package org.bolabaden.outrider.fleet.discovery.routes;

/**
 * Translates the {@link HeaderHopRequirements#cause} that an earlier release has saved into today's wording. The cause
 * is compared as text, so a mere rewording would count as a new risk, and other nodes would stop serving the route.
 */
final class OldClientIpMessageMigrator {
    private OldClientIpMessageMigrator() {}

    static String inCurrentWording(String saved) {
        return saved.replace("the address list ", "the IP allowlist ")
                .replace("the login ", "the auth middleware ")
                .replace("its login server", "its auth server")
                .replace("the visitor's", "the client's")
                .replace("may judge by address", "may depend on the client's address");
    }
}
