package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.alder;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.birch;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.stranger;

import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On the hop by headers alder sees birch's private address. No stranger gets past access control by that. */
abstract class HeaderHopStories {
    @BeforeAll
    static void start() {
        ProtectedSites.publish(alder);
        alder.label("logins", """
            http:
              middlewares:
                password: {basicAuth: {users: ['%s']}}
                session: {forwardAuth: {address: '%s'}}
            """.formatted(AuthServer.BASIC_USER, AuthServer.STRICT));
        Sites.publish(alder, "mail", "tls: {}, middlewares: [password]");
        Sites.publish(alder, "notes", "tls: {}, middlewares: [session]");
        birch.outrider().withoutHaproxy().restart();
        birch.haproxy().kill();
        Reports.awaitHop(birch, alder, "headers");
        Sites.awaitHeard(fleet, alder, birch);
    }

    @ParameterizedTest
    @MethodSource("org.bolabaden.outrider.endtoend.rig.ProtectedSites#urls")
    void aStrangerWhoIsRefusedAtTheOwnerIsRefusedAtTheOtherNode(String url) {
        ProtectedSites.assertProtectedAtTheOwner(fleet, alder, url);
        ProtectedSites.assertStrangerIsRefused(fleet, birch, url);
    }

    @Test
    void theApplicationIsToldTheStrangersAddressWhateverHeClaims() {
        Sites.publish(alder, "films");

        ClientResponse response = stranger.awaitStatus(
                200, birch, ClientRequest.of(Sites.url("films")).with("X-Forwarded-For", Source.LAN.address()));

        assertThat(response.seen("x-forwarded-for"))
                .isEqualTo(Source.STRANGER.address() + ", " + birch.privateAddress());
        assertThat(response.seen("x-real-ip")).isEqualTo(Source.STRANGER.address());
    }

    @Test
    void aListAtTheRouterIsRepeatedAtTheFirstNode() {
        fleet.client(Source.LAN).awaitStatus(200, birch, Sites.url("list"));

        assertThat(stranger.ask(birch, Sites.url("list")).status()).isEqualTo(403);
    }

    @Test
    void aPasswordAndAForwardAuthThatIsCalledHarmlessAreServedAndAnotherIsNamed() {
        OwnTraefiksIT.assertLoginWorks(birch, "mail");
        OwnTraefiksIT.assertLoginWorks(birch, "notes");

        assertThat(stranger.ask(birch, ClientRequest.of(Sites.url("wiki")).loggedIn())
                        .status())
                .isIn(404, 418);
        assertThat(Reports.whyNotServed(birch, alder, "wiki.example.org")).contains("sso");
    }
}
