package org.bolabaden.outrider.core.report.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the API tells a forwarded request from one made on this machine. */
class ProxiedRequestDetectorTest {
    private static final Set<String> TYPED =
            ProxiedRequestDetector.typed("127.0.0.1", 9180, "http", new Endpoint("127.0.0.1", 9180));

    private static boolean isForwarded(Set<String> headers, String... hosts) {
        return ProxiedRequestDetector.in(headers, List.of(hosts), false, TYPED).isPresent();
    }

    @Test
    void requestsOfCurlBrowsersAndTheCommandLineAreNotForwarded() {
        for (String host :
                List.of("127.0.0.1:9180", "localhost:9180", "LOCALHOST:9180", "[::1]:9180", "0.0.0.0:9180")) {
            assertThat(isForwarded(Set.of("Host", "User-Agent", "Accept", "Content-Type", "Content-Length"), host))
                    .as(host)
                    .isFalse();
        }
        assertThat(isForwarded(
                        Set.of(
                                "Host",
                                "Connection",
                                "Origin",
                                "Referer",
                                "Sec-Fetch-Site",
                                "sec-ch-ua-platform",
                                "Cookie",
                                "Cache-Control",
                                "Upgrade-Insecure-Requests"),
                        "127.0.0.1:9180"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Forwarded",
                "Via",
                "X-Forwarded-For",
                "x-forwarded-proto",
                "X-Real-IP",
                "CF-Connecting-IP",
                "True-Client-IP",
                "X-Original-Forwarded-For",
                "X-Client-IP",
                "X-Envoy-External-Address"
            })
    void aHeaderThatOnlyProxiesSendShowsForwarding(String header) {
        assertThat(isForwarded(Set.of("Host", header), "127.0.0.1:9180")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status.example.org",
                "status.example.org:9180",
                "127.0.0.1",
                "127.0.0.1:8080",
                "127.0.0.2:9180",
                "10.8.0.1:9180",
                "localhost.example.org:9180",
                "node1:9180",
                ""
            })
    void aHostThatARemoteClientWouldUseShowsForwarding(String host) {
        assertThat(isForwarded(Set.of("Host"), host)).isTrue();
        assertThat(isForwarded(Set.of("Host"), "127.0.0.1:9180", host)).isTrue();
    }

    @Test
    void theOldHttpVersionOfNginxShowsForwarding() {
        assertThat(ProxiedRequestDetector.in(Set.of("Host"), List.of("127.0.0.1:9180"), true, TYPED))
                .isPresent();
    }

    @Test
    void theNameThatWatcherYamlHasAndADefaultPortAreTyped() {
        assertThat(ProxiedRequestDetector.typed("127.0.1.1", 9180, "http", new Endpoint("Node1", 9180)))
                .contains("node1:9180", "127.0.1.1:9180")
                .doesNotContain("node1", "127.0.0.1");
        assertThat(ProxiedRequestDetector.typed("::1", 443, "https", new Endpoint("::1", 443)))
                .contains("localhost", "localhost:443", "[::1]");
        assertThat(ProxiedRequestDetector.typed("127.0.0.1", 443, "http", new Endpoint("127.0.0.1", 443)))
                .doesNotContain("localhost");
    }
}
