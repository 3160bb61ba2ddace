package org.bolabaden.outrider.report.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose connections are a program's that forwards. */
class UnixServiceAccountsTest {
    private static final int OWN = 998;

    private static boolean isOne(int uid) {
        return UnixServiceAccounts.isOne(
                uid, OWN, Stream.of("# who may have which", "alice:100000:65536", "", "bob:165536:65536"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 33, 99, 101, 999, 61_184, 65_519, 65_534, -2, 100_000, 100_101, 231_071})
    void thoseOfPackagesOfSystemdAndOfContainersAre(int uid) {
        assertThat(isOne(uid)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, OWN, 1_000, 1_001, 60_001, 65_532, 99_999, 231_072, 1_500_000_000})
    void rootThisSidecarsOwnAndPersonsAreNot(int uid) {
        assertThat(isOne(uid)).isFalse();
    }

    @Test
    void withoutRangesNobodyIsInAContainer() {
        assertThat(UnixServiceAccounts.isOne(100_000, OWN, Stream.empty())).isFalse();
    }
}
