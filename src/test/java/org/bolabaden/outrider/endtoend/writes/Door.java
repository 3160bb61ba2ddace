package org.bolabaden.outrider.endtoend.writes;

import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** A kind of label by which a container asks for clients. */
enum Door {
    ROUTER(""),
    /** A router whose rule also has a name of the container's own node. */
    OWN_NAME("-own"),
    /** A router that demands a client certificate. */
    MTLS("-cards"),
    TCP_ROUTER("-passed"),
    HTTP_LABEL("-site"),
    TCP_LABEL("");

    private final String suffix;

    Door(String suffix) {
        this.suffix = suffix;
    }

    String host(Project project) {
        return project + suffix + ".example.org";
    }

    boolean needsAPublishedPort() {
        return this == HTTP_LABEL || this == TCP_LABEL;
    }

    /** Returns each label as KEY=VALUE. */
    Stream<String> labels(Project project, FleetNode node) {
        return switch (this) {
            case ROUTER -> router("http", project, "rule=Host(`%s`)".formatted(host(project)));
            case OWN_NAME ->
                router(
                        "http",
                        project,
                        "rule=Host(`%s`) || Host(`%s.%s.example.org`)".formatted(host(project), project, node));
            case MTLS ->
                router("http", project, "rule=Host(`%s`)".formatted(host(project)), "tls.options=visitors@file");
            case TCP_ROUTER ->
                router(
                        "tcp",
                        project,
                        "rule=HostSNI(`%s`)".formatted(host(project)),
                        "entrypoints=websecure",
                        "tls=true");
            case HTTP_LABEL -> Stream.of("outrider.http=" + host(project));
            case TCP_LABEL -> Stream.of("outrider.tcp=" + fleetPort(project) + ":" + EchoApplication.PORT);
        };
    }

    private static Stream<String> router(String protocol, Project project, String... keys) {
        return Stream.concat(
                Stream.of(keys).map(key -> "traefik.%s.routers.%s.%s".formatted(protocol, project, key)),
                Stream.of(
                        "traefik.enable=true",
                        "traefik.%s.services.%s.loadbalancer.server.port=%d"
                                .formatted(protocol, project, Project.SITE_PORT)));
    }

    /** A TCP proxy chooses a copy for each connection, so a write has one of its own. Another client keeps his. */
    Stream<ClientRequest> writes(Project project) {
        ClientRequest write = ClientRequest.of(
                        this == TCP_LABEL ? "http://example.org:" + fleetPort(project) : "https://" + host(project))
                .by("POST");
        return switch (this) {
            case ROUTER, OWN_NAME, HTTP_LABEL -> Stream.of(write);
            case MTLS -> Stream.of(write.withCertificate().with("Connection", "close"));
            case TCP_ROUTER -> Stream.of(write.with("Connection", "close"));
            case TCP_LABEL -> Stream.of(write.with("Connection", "close"), write);
        };
    }

    private static int fleetPort(Project project) {
        return 7000 + project.number();
    }
}
