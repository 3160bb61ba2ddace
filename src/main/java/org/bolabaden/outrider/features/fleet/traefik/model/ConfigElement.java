package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;

/** A named part of Traefik's configuration, with all that its definition says. */
public sealed interface ConfigElement permits EntryPoint, Router, TraefikService, Middleware, TlsOptions {
    /** The name, with its provider if it has one: {@code shop@docker}. */
    String name();

    /** Every key of the definition. From the API it has status fields too, such as {@code usedBy}. */
    TraefikConfigTree definition();

    /** The keys of the definition that Outrider does not know, as paths such as {@code loadBalancer.newKey}. */
    List<String> unknownKeys();

    /** The provider, such as {@code docker}; empty for an entry point and for the default TLS options. */
    default String provider() {
        int at = name().lastIndexOf('@');
        return at < 0 ? "" : name().substring(at + 1);
    }

    /** The full name of an element that this one refers to. */
    default String qualify(String reference) {
        return qualified(reference, provider());
    }

    /** The full name of an element that a definition of that provider refers to. */
    static String qualified(String reference, String provider) {
        return reference.indexOf('@') >= 0 ? reference : reference + "@" + provider;
    }
}
