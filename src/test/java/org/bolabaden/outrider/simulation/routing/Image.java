package org.bolabaden.outrider.simulation.routing;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.docker.Container;

/** The containers that can be started. All ask for {@link #HOST} or for {@link #PORT}, so that they compete. Each says what its copies are, so the rules for names decide. */
enum Image {
    OPEN(Label.HTTP_ROUTER, false, "middlewares: [pool]"),
    ONE_AT_A_TIME(Label.HTTP_ROUTER, false, "middlewares: [one]"),
    LOGIN(Label.HTTP_ROUTER, true, "middlewares: [login, pool]"),
    LOGIN_ONE_AT_A_TIME(Label.HTTP_ROUTER, true, "middlewares: [login, one]"),
    ADDRESS_LIST(Label.HTTP_ROUTER, true, "middlewares: [office, pool]"),
    LOGIN_AT_PATH(
            Label.HTTP_ROUTER,
            true,
            "middlewares: [login, pool], rule: 'Host(`app.example.org`) && PathPrefix(`/admin`)'"),
    CLIENT_CERTIFICATE(Label.CLIENT_CERTIFICATE, true, "middlewares: [pool], tls: {options: staff@file}"),
    TCP_OPEN(Label.TCP_ROUTER, false, ""),
    TCP_ADDRESS_LIST(Label.TCP_ROUTER, true, "middlewares: [office]"),
    PUBLISHED_SITE(Label.OUTRIDER_HTTP, false, ""),
    SHOP_DATABASE(Label.OUTRIDER_TCP, false, ""),
    BLOG_DATABASE(Label.OUTRIDER_TCP, false, "");

    static final String HOST = "app.example.org";
    static final int PORT = 5432;

    private static final int FIRST_PUBLISHED_PORT = 15_000;

    final Label label;
    final boolean hasAccessControl;
    private final String routerKeys;

    /** The ways in which labels ask for a name. */
    enum Label {
        HTTP_ROUTER,
        CLIENT_CERTIFICATE,
        TCP_ROUTER,
        OUTRIDER_HTTP,
        OUTRIDER_TCP;

        boolean isPassedThrough() {
            return this == CLIENT_CERTIFICATE || this == TCP_ROUTER;
        }
    }

    Image(Label label, boolean hasAccessControl, String routerKeys) {
        this.label = label;
        this.hasAccessControl = hasAccessControl;
        this.routerKeys = routerKeys;
    }

    /** Returns the name of the container, and of its router and service. */
    String containerName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    int publishedPort() {
        return FIRST_PUBLISHED_PORT + List.of(values()).indexOf(this);
    }

    /** Returns true if both ask for the same requests. One node runs only one of such containers. */
    boolean wantsTheSameAs(Image other) {
        return (label == Label.OUTRIDER_TCP) == (other.label == Label.OUTRIDER_TCP)
                && (this == LOGIN_AT_PATH) == (other == LOGIN_AT_PATH);
    }

    /** Returns the keys by which its router differs from an open one for the whole host, in YAML. */
    String routerKeys() {
        return routerKeys;
    }

    /** Returns the container as Docker lists it, with Outrider's own labels. */
    Container listed() {
        Map<String, String> labels = switch (label) {
            case OUTRIDER_HTTP -> Map.of("outrider.http", HOST, "outrider.copies", "pool");
            case OUTRIDER_TCP ->
                Map.of(
                        "outrider.tcp",
                        String.valueOf(PORT),
                        "outrider.copies",
                        this == SHOP_DATABASE ? "one-at-a-time" : "pool",
                        "com.docker.compose.project",
                        containerName());
            case TCP_ROUTER ->
                Map.of(
                        "traefik.tcp.routers." + containerName() + ".rule",
                        "HostSNI(`" + HOST + "`)",
                        "outrider.copies",
                        "pool");
            case HTTP_ROUTER, CLIENT_CERTIFICATE -> Map.of();
        };
        return new Container(
                label == Label.OUTRIDER_TCP ? "db" : containerName(),
                containerName(),
                containerName(),
                labels,
                List.of(new Container.Port(PORT, publishedPort(), "10.8.0.1", false)),
                false,
                Optional.empty());
    }
}
