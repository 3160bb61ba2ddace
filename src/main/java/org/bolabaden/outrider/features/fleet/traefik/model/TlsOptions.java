package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;

/**
 * TLS options. The API does not show them, so they are known from files alone.
 *
 * @param name with its provider, or {@link #DEFAULT}
 */
public record TlsOptions(String name, TraefikConfigTree definition) implements ConfigElement {
    /** The options of routers that name none. Traefik has them without a provider. */
    public static final String DEFAULT = "default";

    /** Returns the full name of the options that a router in a file calls so. */
    public static String inFile(String name) {
        return name.equals(DEFAULT) ? name : ConfigElement.qualified(name, FileConfigParser.PROVIDER);
    }

    /** Returns true if the handshake asks the client for a certificate, whether or not it insists. */
    public boolean asksForClientCertificate() {
        String type = definition.at("clientAuth", "clientAuthType").text();
        return type.isEmpty()
                ? !definition.at("clientAuth", "caFiles").texts().isEmpty()
                : !type.equals("NoClientCert");
    }

    /** Returns true if a handshake fails unless Traefik has a certificate for its server name. */
    public boolean sniStrict() {
        return definition.at("sniStrict").exists();
    }

    @Override
    public List<String> unknownKeys() {
        return UnknownConfigKeyFinder.of(definition, "tls", "options");
    }
}
