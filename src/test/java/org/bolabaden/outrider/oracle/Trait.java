package org.bolabaden.outrider.oracle;

/**
 * What a Traefik may have in its static configuration or its shared files, and in how many of a hundred installations.
 */
enum Trait {
    /** {@code websecure} has {@code http.tls}. */
    TLS_AT_ENTRY_POINT(55),
    /** {@code websecure} names TLS options, which ask for no client certificate. */
    TLS_OPTIONS_AT_ENTRY_POINT(15),
    SNI_STRICT(25),
    /** {@code websecure} is {@code asDefault}. */
    DEFAULT_ENTRY_POINT(30),
    /** {@code web} redirects to {@code websecure}. */
    REDIRECTION(35),
    HEADERS_AT_ENTRY_POINT(25),
    /** A login that spares the LAN stands before all of {@code websecure}. */
    LOGIN_AT_ENTRY_POINT(8),
    /** {@code websecure} lets in the LAN and the CDN alone. */
    LIST_AT_ENTRY_POINT(8),
    TRUSTS_CDN(70),
    /** {@code forwardedHeaders.trustedIPs} has the nodes. */
    TRUSTS_NODES(55),
    /** {@code forwardedHeaders.trustedIPs} has all private networks and the loopback. */
    TRUSTS_PRIVATE_NETWORKS(20),
    /** An entry point {@code internal} at port 8443 of the private address. */
    INTERNAL_PORT(20),
    /**
     * The first node has {@code internal} at port 443 of its private address, and {@code websecure} at its public one.
     */
    INTERNAL_AT_443(8),
    OLD_RULE_SYNTAX(8),
    /** A local plugin that judges by address. */
    PLUGIN(50),
    /** A router on each node takes all hosts that no other router has. */
    CATCH_ALL(30),
    /** A router on each node takes {@code /.well-known} of all hosts. */
    PATH_OF_ALL_HOSTS(15),
    /** From Traefik 3.7: a router on each node asks for a login for {@code Host(`*.example.org`)}. */
    WILDCARD_HOST(40),
    /** The catch-all, if there is one, is written {@code PathPrefix(`/`)} and has priority 1. */
    LOW_CATCH_ALL(50),
    /** Some set-ups have a catch-all on each node that names one of their hosts too. */
    CATCH_ALLS_THAT_NAME_A_HOST(45),
    /**
     * Entry points for mail, a database, a broker, UDP and more plain HTTP. Routers that would listen there too name
     * their own.
     */
    FURTHER_ENTRY_POINTS(50),
    /** Each node has middlewares, a router, a service and a transport that are named like Outrider's. */
    NAMES_LIKE_OURS(50),
    /**
     * The nodes run the installer's files, and Traefik reads labels from Docker. A round says so; it is never drawn.
     */
    INSTALLER(0);

    private final int percent;

    Trait(int percent) {
        this.percent = percent;
    }

    int percent() {
        return percent;
    }
}
