package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowingLimitTest {
    @Test
    void theLimitItselfIsFollowed() {
        assertThat(FollowingLimit.fault(FollowingLimit.MAX, FollowingLimit.MAX, true))
                .isEmpty();
    }

    @Test
    void backendsWithoutServersCountToo() {
        assertThat(FollowingLimit.fault(3, 10_001, true).orElseThrow().why())
                .isEqualTo("HAProxy has 10,001 backends, and Outrider follows at most 10,000");
    }

    @Test
    void aCountThatBrokeOffSaysSo() {
        assertThat(FollowingLimit.fault(120_000, 1, false).orElseThrow().why())
                .startsWith("HAProxy has more than 120,000 servers");
    }
}
