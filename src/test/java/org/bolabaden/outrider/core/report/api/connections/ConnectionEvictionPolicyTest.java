package org.bolabaden.outrider.core.report.api.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which connection is evicted when a new client connects and all slots are taken. */
class ConnectionEvictionPolicyTest {
    private final ConnectionEvictionPolicy<String> policy = new ConnectionEvictionPolicy<>(8, 3);

    private Optional<String> enter(String address, String who) {
        return policy.enter(address, who);
    }

    @Test
    void whileThereAreSomeNobodyGoes() {
        for (int i = 0; i < 8; i++) {
            assertThat(enter("10.8.0." + i / 3, "c" + i)).isEmpty();
        }
    }

    @Test
    void oneMoreOfAnAddressTakesTheOldestPlaceOfThatAddress() {
        enter("10.8.0.1", "another's");
        enter("10.8.0.9", "first");
        enter("10.8.0.9", "second");
        enter("10.8.0.9", "third");

        assertThat(enter("10.8.0.9", "fourth")).contains("first");
        assertThat(enter("10.8.0.9", "fifth")).contains("second");
    }

    @Test
    void whoHasShownWhoHeIsStays() {
        enter("10.8.0.9", "operator");
        policy.prove("operator");
        enter("10.8.0.9", "second");
        enter("10.8.0.9", "third");

        assertThat(enter("10.8.0.9", "fourth")).contains("second");
        policy.prove("third");
        policy.prove("fourth");
        assertThat(enter("10.8.0.9", "fifth")).as("none is left to take").contains("fifth");
        policy.leave("operator");
        assertThat(enter("10.8.0.9", "sixth")).isEmpty();
    }

    @Test
    void whenAllAreTakenItIsTheNoisySiteThatLosesOne() {
        enter("10.8.0.1", "a scraper");
        enter("10.8.0.2", "a reader");
        for (int i = 0; i < 6; i++) {
            // All addresses of one site.
            assertThat(enter("2001:db8:1:2::" + i, "noise" + i)).isEmpty();
        }

        for (int i = 0; i < 6; i++) {
            assertThat(enter("2001:db8:1:2::1" + i, "more" + i)).contains("noise" + i);
        }
        assertThat(enter("10.8.0.3", "somebody new")).contains("more0");
    }

    @Test
    void whoIsGoneMakesRoomOnce() {
        enter("10.8.0.9", "first");
        enter("10.8.0.9", "second");
        enter("10.8.0.9", "third");
        policy.leave("second");
        policy.leave("second");

        assertThat(enter("10.8.0.9", "fourth")).isEmpty();
        assertThat(enter("10.8.0.9", "fifth")).contains("first");
        policy.prove("first");
        assertThat(enter("10.8.0.9", "sixth")).as("who has gone proves nothing").contains("third");
    }
}
