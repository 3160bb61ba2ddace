package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and numbers may be repeated; what may be a secret may not. */
class ConfigExcerptRedactorTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "node1.bolabaden.org",
                "redis-main",
                "10.8.0.300",
                "[fd00::1]:9180",
                "node1:http",
                "*.example.org",
                "services.d/missing.yaml",
                "/var/lib/outrider/state",
                "2026-12-01 03:00",
                "Europe/Berln",
                "something-else-entirely",
                "http://node1:8080",
                "k8s-dashboard",
                "node 1",
                "münchen.example"
            })
    void aNameIsRepeated(String text) {
        assertThat(ConfigExcerptRedactor.isName(text)).isTrue();
        assertThat(ConfigExcerptRedactor.name(text)).isEqualTo("'" + text + "'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9f86d081884c7d65",
                "deadbeef00c0ffee",
                "ghp_16C7e42F292c6912E7710c838347Ae178B4a",
                "aGVsbG8gd29ybGQhISE=",
                "Tr0ub4dor-and-3",
                "correct horse battery staple",
                "f47ac10b-58cc-4372-a567-0e02b2c3d479",
                "JBSWY3DPEHPK3PXP",
                "AB12-CD34-EF56-GH78",
                "4111 1111 1111 1111",
                "CF_API_TOKEN=abc",
                "me:pw@example.org",
                "my-secret-word",
                "xkqzvbnmtrw"
            })
    void whatMayBeASecretIsToldByItsLength(String text) {
        assertThat(ConfigExcerptRedactor.isName(text)).isFalse();
        assertThat(ConfigExcerptRedactor.isKey(text)).isEqualTo(text.equals("my-secret-word"));
        assertThat(ConfigExcerptRedactor.name(text)).isEqualTo("a text of " + text.length() + " characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"80a", "5 sec", "70000", "-1", "1h30m", "8080:80", "http", "1.5s", "101%"})
    void anAttemptAtANumberIsRepeated(String text) {
        assertThat(ConfigExcerptRedactor.isAmount(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"swordfish", "483920", "hunter2", "5 swordfish", "12345678"})
    void whatIsNoAttemptAtANumberIsNot(String text) {
        assertThat(ConfigExcerptRedactor.isAmount(text)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/bolabaden/secrets/api_token, /etc/bolabaden/secrets/api_token",
        "/run/secrets/redis-2.txt, /run/secrets/redis-2.txt",
        "/etc/bolabaden/hunter2, /etc/bolabaden/…",
        "/etc/bolabaden/9f86d081884c7d65, /etc/bolabaden/…",
        "watcher.yaml, watcher.yaml"
    })
    void aPathThatLeadsNowhereIsRepeatedAsFarAsItIsOne(Path file, String shown) {
        assertThat(ConfigExcerptRedactor.missing(file)).isEqualTo(shown);
    }
}
