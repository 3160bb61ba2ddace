package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.alerts.messages.SharedPhone.deadTraefik;
import static org.bolabaden.outrider.features.alerts.messages.SharedPhone.ofCedar;

import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Something fails soon after a boot without a drain. The host cedar runs wiki. */
class OutageAfterABootTest {
    private final SharedPhone fleet = new SharedPhone(NotificationReceiver.Pace.DEFAULT);

    private static Cause outage(CauseKind kind, String subject, String... sites) {
        return Cause.ofOutage(kind, subject, subject + " is down", "why", "next", List.of(sites))
                .began(Heard.START);
    }

    /** Reboots that end before their own alert is due. */
    static IntStream secondsOff() {
        return IntStream.of(11, 20, 45, 70, 90);
    }

    private void reboot(int secondsOff) {
        fleet.cedar.sees(deadTraefik("wiki", "shop"));
        fleet.pass(6);
        fleet.cedar.runs = false;
        List.of(fleet.alder, fleet.birch)
                .forEach(peer -> peer.sees(ofCedar(CauseKind.NODE, "cedar does not answer", "wiki")));
        fleet.pass(secondsOff);
        fleet.cedar.restart();
        fleet.pass(3);
        fleet.allSee(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 55})
    void whatNodesSeeWhileTheyStartIsNoPartOfALaterOutage(int secondsUp) {
        fleet.nodes.forEach(SharedPhone.Node::restart);
        fleet.allSee(8, outage(CauseKind.GONE, "wiki", "wiki"));
        fleet.allSee(secondsUp);
        fleet.allSee(110, outage(CauseKind.GONE, "wiki", "wiki"));
        assertThat(fleet.titles()).isEmpty();

        fleet.pass(10);
        assertThat(fleet.titles()).containsExactly("alder: wiki is down");
    }

    @ParameterizedTest
    @MethodSource("secondsOff")
    void aSiteThatStayedUpGetsItsWholeDelay(int secondsOff) {
        reboot(secondsOff);
        fleet.allSee(100, outage(CauseKind.VISIT, "shop", "shop"));
        assertThat(fleet.titles()).isEmpty();

        fleet.pass(600);
        assertThat(fleet.titles()).singleElement().asString().endsWith(": shop is down");
    }

    @ParameterizedTest
    @MethodSource("secondsOff")
    void aSiteOfTheHostIsOneFlappingSite(int secondsOff) {
        reboot(secondsOff);
        fleet.allSee(600, outage(CauseKind.VISIT, "wiki", "wiki"));
        assertThat(fleet.titles()).singleElement().asString().endsWith(": wiki is down");
        assertThat(fleet.messages.getFirst().at()).isAfter(Heard.START.plusSeconds(110));

        fleet.allSee(600);
        assertThat(fleet.titles()).hasSize(2).last().asString().endsWith(": wiki is back");
    }

    @ParameterizedTest
    @MethodSource("secondsOff")
    void aFaultThatTakesSitesOfSeveralHostsDownIsOneAlert(int secondsOff) {
        reboot(secondsOff);
        fleet.allSee(600, outage(CauseKind.LOGIN, "sso", "wiki", "shop"));

        assertThat(fleet.titles()).singleElement().asString().contains(": sso is down; ", "wiki", "shop");
    }

    @ParameterizedTest
    @MethodSource("secondsOff")
    void aProxyThatDiesIsOneAlert(int secondsOff) {
        reboot(secondsOff);
        fleet.cedar.sees(deadTraefik("wiki", "shop"));
        List.of(fleet.alder, fleet.birch)
                .forEach(peer ->
                        peer.sees(ofCedar(CauseKind.NODE, "all backends on cedar are down", "wiki"), deadTraefik()));
        fleet.pass(600);

        assertThat(fleet.titles()).singleElement().asString().contains(": Traefik on cedar is down; ");
    }
}
