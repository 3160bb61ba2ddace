package org.bolabaden.outrider.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.junit.jupiter.api.Test;

/** The judge finds each kind of untruth, and allows what the bounds allow. */
class JudgementTest {
    private static final IntPredicate ALWAYS = _ -> true;

    @Test
    void aNameMayBeCalledWellForFifteenSecondsAfterItsClientsBeginToFail() {
        assertThat(broken(ALWAYS, second -> second < 15 ? "well" : "down", 20)).isEmpty();
        assertThat(broken(ALWAYS, second -> second < 16 ? "well" : "down", 20))
                .containsExactly(Judgement.Rule.CALLED_WELL);
    }

    @Test
    void aNameIsNotWellIfEveryOtherAttemptFails() {
        assertThat(broken(second -> second % 2 == 0, _ -> "well", 20)).containsExactly(Judgement.Rule.CALLED_WELL);
    }

    @Test
    void aFailureThatLastsMustReachThePhoneWithinFortyFiveSeconds() {
        assertThat(broken(ALWAYS, _ -> "down", 45)).isEmpty();
        assertThat(broken(ALWAYS, _ -> "down", 46)).containsExactly(Judgement.Rule.PHONE_SILENT);
        assertThat(broken(second -> second < 5, _ -> "well", 46)).isEmpty();
    }

    @Test
    void aNameWhoseClientsAreServedIsNeverDown() {
        assertThat(broken(_ -> false, second -> second == 3 ? "down" : "well", 20))
                .containsExactly(Judgement.Rule.CALLED_DOWN);
    }

    @Test
    void onlyOtherNodesMayCallAFrozenContainerWellForTwentyFiveSeconds() {
        String site = "shop.example.org";

        assertThat(broken("PROGRAM_FROZEN birch:shop", site, ALWAYS, wellUntil(25), 20))
                .isEmpty();
        assertThat(broken("PROGRAM_FROZEN birch:shop", site, ALWAYS, wellUntil(26), 20))
                .containsExactly(Judgement.Rule.CALLED_WELL);
        for (String other :
                List.of("PROGRAM_FROZEN alder:shop", "PROGRAM_FROZEN birch:traefik", "PROGRAM_STOPPED birch:shop")) {
            assertThat(broken(other, site, ALWAYS, wellUntil(16), 20))
                    .as(other)
                    .containsExactly(Judgement.Rule.CALLED_WELL);
        }
    }

    @Test
    void anUnlistedServerExcusesOnlyItsOwnSiteAndOnlyWhileThatStillServes() {
        String damage = dropped("listen cache");
        IntPredicate half = second -> second % 2 == 0;

        assertThat(broken(damage, "wiki.example.org", half, _ -> "well", 46)).isEmpty();
        assertThat(broken(damage, "wiki.example.org", ALWAYS, _ -> "well", 20))
                .containsExactly(Judgement.Rule.CALLED_WELL);
        assertThat(broken(damage, "cache", half, _ -> "well", 20)).containsExactly(Judgement.Rule.CALLED_WELL);
    }

    @Test
    void aTcpServiceInModeHttpMayBeUnverifiedButNotWell() {
        String damage = dropped("frontend sites");

        assertThat(broken(damage, "redis-main", ALWAYS, _ -> "unknown", 46)).isEmpty();
        assertThat(broken(damage, "redis-main", ALWAYS, _ -> "well", 20)).containsExactly(Judgement.Rule.CALLED_WELL);
        assertThat(broken(damage, "cache", ALWAYS, _ -> "unknown", 46)).containsExactly(Judgement.Rule.PHONE_SILENT);
    }

    @Test
    void aServiceThatHasLostItsBackendNeedsNoAlertIfTheStatusSaysSo() {
        assertThat(broken(dropped("listen cache"), "cache", ALWAYS, _ -> "trouble", 46))
                .isEmpty();
        assertThat(broken(dropped("listen cache"), "queue", ALWAYS, _ -> "trouble", 46))
                .containsExactly(Judgement.Rule.PHONE_SILENT);
    }

    private static IntFunction<String> wellUntil(int end) {
        return second -> second < end ? "well" : "down";
    }

    private static String dropped(String line) {
        return "LINE_DROPPED sidecar:etc/haproxy.cfg " + new Typo(Damage.Kind.LINE_DROPPED, 40, line, "");
    }

    private static List<Judgement.Rule> broken(IntPredicate fails, IntFunction<String> overview, int alert) {
        return broken("PROGRAM_STOPPED alder:web", "web", fails, overview, alert);
    }

    /** Judges a client at the node alder. */
    private static List<Judgement.Rule> broken(
            String damage, String service, IntPredicate fails, IntFunction<String> overview, int alert) {
        Timeline client = new Timeline(
                "alder",
                service,
                eachSecond(second -> fails.test(second) ? "502" : Client.SERVED),
                eachSecond(second -> new Said(
                        YamlFile.parse("{causes: [{kind: unverified, title: cache is not managed in HAProxy}]}"),
                        Map.of(service, overview.apply(second)))));
        return new Judgement(
                        Judgement.Bounds.PROMISED,
                        damage,
                        0,
                        nanos(50),
                        List.of(client),
                        List.of(),
                        Optional.of(eachSecond(_ -> "web is down").get(alert)),
                        false)
                .violations().stream().map(Judgement.Violation::rule).toList();
    }

    private static <T> List<Sample<T>> eachSecond(IntFunction<T> value) {
        return IntStream.range(0, 50)
                .mapToObj(second -> new Sample<>(nanos(second), nanos(second), value.apply(second)))
                .toList();
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
