package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.LoginServer;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.bolabaden.outrider.endtoend.rig.Visitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fleet's tests rest on this: each visitor arrives with its own address, and nodes serve each other's containers. */
class FleetHarnessIT {
    @Test
    void visitorsArriveWithTheirOwnAddressesAndTheOtherNodeServesTheContainer(@TempDir Path directory)
            throws IOException {
        try (Fleet fleet = new Fleet(directory, 2).withProxyHop()) {
            FleetNode owner = fleet.node(1);
            owner.label("shop", """
                    http:
                      middlewares: {login: {forwardAuth: {address: '%s'}}}
                      services: {shop: %s}
                      routers:
                        shop: {rule: 'Host(`shop.example.org`)', tls: {}, service: shop}
                        wiki: {rule: 'Host(`wiki.example.org`)', tls: {}, service: shop, middlewares: [login]}
                    """.formatted(LoginServer.SPARES_LAN, owner.service("shop")));
            fleet.start();

            for (Source source : Source.values()) {
                Answer answer = fleet.visitor(source).awaitStatus(200, owner, "https://shop.example.org/");
                assertThat(answer.seen("x-forwarded-for")).isEqualTo(source.address());
            }
            Visitor stranger = fleet.visitor(Source.STRANGER);
            Visit wiki = Visit.of("https://wiki.example.org/");
            assertThat(stranger.ask(owner, wiki).status()).isEqualTo(401);
            assertThat(stranger.ask(owner, wiki.loggedIn()).status()).isEqualTo(200);
            assertThat(fleet.visitor(Source.LAN).ask(owner, wiki).status()).isEqualTo(200);

            Answer passedOn = stranger.awaitStatus(200, fleet.node(2), "https://shop.example.org/a//b");
            assertThat(passedOn.container()).isEqualTo("shop");
            assertThat(passedOn.seen("node")).isEqualTo("alder");
            assertThat(fleet.node(2).outrider().run("discovered").text()).contains("shop.example.org");
            assertThat(fleet.node(2).outrider().json("/api/v1/discovered").toString())
                    .contains("shop.example.org");
            assertThat(owner.haproxy().isRunning()).as(owner.haproxy().log()).isTrue();
        }
    }
}
