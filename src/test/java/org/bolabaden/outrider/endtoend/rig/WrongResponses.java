package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Containers whose ports are open and whose clients get no application, all at once on a running fleet of installed
 * nodes.
 */
public record WrongResponses(Fleet fleet, FleetNode owner, FleetNode other) {

    private static final String ROUTERS = "traefik.http.routers.";
    private static final String BALANCER = "traefik.http.services.%s.loadbalancer.";
    private static final int LOGIN = 9503;
    private static final int CLOSED = 9504;

    public void assertNoneIsWell() {
        WebServer login = owner.serve(LOGIN, (_, _) -> HttpMessage.answer(401, Map.of(), ""));
        deploy();

        for (FleetNode node : fleet.nodes()) {
            awaitCause(node, "photos", "doorman.invalid");
            awaitCause(node, "nas", "refer to it as lax@file");
            awaitCause(node, "teams", "syntax of Traefik 2");
            awaitCause(node, "chat", ROUTERS + "https-chat.entrypoints=websecure");
        }
        awaitCause(owner, "crm", "http://customers.invalid:9000");
        awaitCause(owner, "broker", ":" + CLOSED + " is refused");

        assertThat(Reports.overview(other).path("causes").toString()).doesNotContain("notes.example.org");

        login.close();
        assertThat(fleet.client(Source.STRANGER).ask(owner, Sites.url("notes")).status())
                .isEqualTo(500);
        awaitCause(other, "notes", ":" + LOGIN);

        owner.serve(LOGIN, (_, _) -> HttpMessage.answer(401, Map.of(), ""));
        List.of("photos", "nas", "teams", "chat", "broker").forEach(owner.docker()::remove);
        crmAt(owner.container("crm"));
        new UserErrorTrial(fleet, fleet.trust(), Daemon.TIMEOUT).awaitWell();
        assertThat(other.outrider().json("/api/v1/services/my_app.example.org").path("serving"))
                .hasSize(1);
    }

    private void deploy() {
        site("my_app");
        site("nas", BALANCER + "serverstransport=lax");
        site("teams", ROUTERS + "teams.rule=HostRegexp(`{name:teams[0-9]*}.example.org`)");
        Map.of("photos", "doorman.invalid:9091", "notes", "127.0.0.1:" + LOGIN)
                .forEach((name, server) -> site(
                        name,
                        ROUTERS + "%1$s.middlewares=%1$s",
                        "traefik.http.middlewares.%s.forwardauth.address=http://" + server + "/check"));
        owner.docker()
                .run(
                        "chat",
                        Stream.of("http", "https")
                                .flatMap(entry -> Stream.of(
                                        ROUTERS + entry + "-chat.rule=Host(`chat.example.org`)",
                                        ROUTERS + entry + "-chat.entrypoints=" + entry))
                                .toArray(String[]::new));
        owner.docker()
                .run(
                        "broker",
                        "traefik.tcp.routers.broker.rule=HostSNI(`broker.example.org`)",
                        "traefik.tcp.routers.broker.tls=true",
                        "traefik.tcp.routers.broker.entrypoints=websecure",
                        "traefik.tcp.services.broker.loadbalancer.server.port=" + CLOSED);
        crmAt("http://customers.invalid:9000");
    }

    private void crmAt(String url) {
        owner.label("crm", """
                http:
                  routers: {crm: {rule: 'Host(`crm.example.org`)', service: crm}}
                  services: {crm: {loadBalancer: {servers: [{url: '%s'}]}}}
                """.formatted(url));
    }

    private void site(String name, String... labels) {
        owner.docker()
                .run(
                        name,
                        Stream.concat(Stream.of(ROUTERS + "%1$s.rule=Host(`%1$s.example.org`)"), Stream.of(labels))
                                .map(label -> label.formatted(name))
                                .toArray(String[]::new));
    }

    private static void awaitCause(FleetNode node, String site, String... words) {
        Reports.eventually(() -> assertThat(Reports.overview(node)
                        .path("causes")
                        .valueStream()
                        .filter(cause -> !cause.path("condition").asText().equals("well"))
                        .map(JsonNode::toString))
                .as(node.name())
                .anySatisfy(cause -> assertThat(cause).contains(site).contains(words)));
    }
}
