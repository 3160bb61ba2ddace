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

    private static List<Judgement.Rule> broken(IntPredicate fails, IntFunction<String> verdict, int alarm) {
        Timeline client = new Timeline(
                "alder",
                "web",
                eachSecond(second -> fails.test(second) ? "502" : Client.SERVED),
                eachSecond(second -> new Said(YamlFile.parse("{}"), Map.of("web", verdict.apply(second)))));
        return new Judgement(
                        Judgement.Bounds.PROMISED,
                        0,
                        nanos(50),
                        List.of(client),
                        List.of(),
                        Optional.of(eachSecond(_ -> "web is down").get(alarm)),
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
