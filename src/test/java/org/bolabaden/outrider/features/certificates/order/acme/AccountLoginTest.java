package org.bolabaden.outrider.features.certificates.order.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class AccountLoginTest {
    @Test
    void aWrongExternalKeyIsExplainedButNotShownAndTheRightOneIsNeededOnlyOnce(@TempDir Path directory)
            throws Exception {
        try (PebbleServer pebble = new PebbleServer(directory, FreePorts.next(), FreePorts.next()).start()) {
            Path key = directory.resolve("eab.key");
            AcmeClient ca = pebble.boundBy(key);
            for (String wrong : List.of("x9".repeat(32), "c2hvcnQx", "not base64!")) {
                Files.writeString(key, wrong);
                OrderException failure = catchThrowableOfType(OrderException.class, () -> account(ca));

                assertThat(failure.remedy()).contains("certificates.external_account");
                assertThat(failure.reason()).doesNotContain(wrong);
                assertThat(AcmeErrorTranslator.isAccountClosed(failure)).isFalse();
            }

            Files.writeString(key, PebbleCa.EXTERNAL_KEY + "\n");
            URL created = account(ca);
            Files.delete(key);

            assertThat(account(ca)).isEqualTo(created);
        }
    }

    /** What CAs are known to demand of a request for an account. */
    private enum Habit {
        DEMANDS_THE_BINDING(asked -> !asked.has("externalAccountBinding"), "externalAccountRequired"),
        DEMANDS_A_CONTACT(asked -> !asked.has("contact"), "invalidContact"),
        REFUSES_A_LOOK_UP_WITH_A_CONTACT(asked -> asked.has("onlyReturnExisting") && asked.has("contact"), "malformed");

        final Function<JsonNode, Optional<String>> policy;

        Habit(Predicate<JsonNode> refused, String problem) {
            policy = asked -> Optional.of(problem).filter(_ -> refused.test(asked));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAccountIsBoundAndFoundAgainWithoutItsUrl(Habit habit, @TempDir Path directory) throws Exception {
        try (PebbleServer pebble = new PebbleServer(directory, FreePorts.next(), FreePorts.next()).start()) {
            CaFront front = pebble.behindAFront();
            front.accountPolicy = habit.policy;
            AcmeClient ca = pebble.boundBy(Files.writeString(directory.resolve("eab.key"), PebbleCa.EXTERNAL_KEY));
            URL created = account(ca);

            if (habit != Habit.DEMANDS_THE_BINDING) {
                front.accountPolicy = asked ->
                        asked.has("externalAccountBinding") ? Optional.of("unauthorized") : habit.policy.apply(asked);
            }

            assertThat(account(ca)).as("after the key is spent").isEqualTo(created);
        }
    }

    private static URL account(AcmeClient ca) throws Exception {
        return AccountLogin.at(ca, new AcmeSession(ca.directory(), ca.caFile(), Duration.ofMinutes(1)))
                .getAccount()
                .getLocation();
    }
}
