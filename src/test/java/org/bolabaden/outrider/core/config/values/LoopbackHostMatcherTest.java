package org.bolabaden.outrider.core.config.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.RegistryRights;
import org.bolabaden.outrider.support.names.HostName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** These tests resolve no name and open no connection. */
class LoopbackHostMatcherTest {
    private static final RegistryRights WITHOUT = RegistryRights.NOTHING;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.9.9.9",
                "0.0.0.0",
                "::1",
                "::",
                "0:0:0:0:0:0:0:1",
                "::ffff:127.0.0.1",
                "::ffff:7f00:1",
                "::127.0.0.1",
                "localhost",
                "LocalHost",
                "localhost.localdomain",
                "db.localhost",
                "ip6-localhost",
                "ip6-loopback",
                "0x7f000001",
                "0x7f.1",
                "169.254.169.254",
                "fe80::1",
                "fd00:ec2::254"
            })
    void thisMachineAloneIsKnownByEverySpelling(String host) {
        assertThat(HostName.isValid(host)).isTrue();
        assertThat(LoopbackHostMatcher.has(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.8.0.1",
                "128.0.0.1",
                "fd00::1",
                "::ffff:10.8.0.1",
                "node1",
                "localhost.example.org",
                "my-localhost",
                "0x7f.example.org",
                "face",
                "host.docker.internal"
            })
    void othersAreNot(String host) {
        assertThat(LoopbackHostMatcher.has(host)).isFalse();
    }

    /** 127.0.1.1 reaches what listens on all addresses, and nothing that listens on 127.0.0.1. */
    @ParameterizedTest
    @CsvSource({
        "false, 10.8.0.1, 10.8.0.1",
        "false, 127.0.0.1, ''",
        "false, ::1 127.0.0.1 10.8.0.1, 10.8.0.1",
        "true, 127.0.1.1, 127.0.1.1",
        "true, 127.0.0.1 ::1, 127.0.1.1",
        "true, 127.0.0.1 10.8.0.1, 10.8.0.1"
    })
    void aNameThatLeadsHereIsNobodysButThisNodesOwn(boolean own, String found, String used) {
        assertThat(WITHOUT.mayUse(own, addresses(found))).isEqualTo(addresses(used));
        assertThat(RegistryRights.EVERYTHING.mayUse(own, addresses(found))).isEqualTo(addresses(found));
    }

    @ParameterizedTest
    @CsvSource({"10.8.0.1, true", "127.0.1.1, true", "10.8.0.1 127.0.0.1, false", "::1, false"})
    void aProxyThatTakesAnyOfThemMustMeetNoneThatMayNotBeUsed(String found, boolean fit) {
        assertThat(WITHOUT.mayBeTaken(addresses(found))).isEqualTo(fit);
        assertThat(RegistryRights.EVERYTHING.mayBeTaken(addresses(found))).isTrue();
    }

    private static List<InetAddress> addresses(String words) {
        return Arrays.stream(words.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(InetAddress::ofLiteral)
                .toList();
    }
}
