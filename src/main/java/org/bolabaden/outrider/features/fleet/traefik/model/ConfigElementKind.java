package org.bolabaden.outrider.features.fleet.traefik.model;

/** The kinds of named elements in Traefik's dynamic configuration. */
public enum ConfigElementKind {
    HTTP_ROUTER("http", "routers", "router"),
    HTTP_SERVICE("http", "services", "service"),
    HTTP_MIDDLEWARE("http", "middlewares", "middleware"),
    HTTP_TRANSPORT("http", "serversTransports", "serversTransport"),
    TCP_ROUTER("tcp", "routers", "tcp router"),
    TCP_SERVICE("tcp", "services", "tcp service"),
    TCP_MIDDLEWARE("tcp", "middlewares", "tcp middleware"),
    TCP_TRANSPORT("tcp", "serversTransports", "tcp serversTransport"),
    UDP_ROUTER("udp", "routers", "udp router"),
    UDP_SERVICE("udp", "services", "udp service"),
    TLS_OPTIONS("tls", "options", "set of tls options");

    private final String section;
    private final String key;
    private final String noun;

    ConfigElementKind(String section, String key, String noun) {
        this.section = section;
        this.key = key;
        this.noun = noun;
    }

    /** The top-level key of the file under which this kind stands, such as {@code http}. */
    public String section() {
        return section;
    }

    /** The key of this kind within its section, such as {@code routers}. */
    public String key() {
        return key;
    }

    /** The noun that messages use for an element of this kind. */
    public String noun() {
        return noun;
    }
}
