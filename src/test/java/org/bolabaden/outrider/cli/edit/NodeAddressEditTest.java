package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeAddressEditTest {
    @Test
    void theRegistryNamesTheNewAddressWhereverItNamedTheNode() {
        String file = """
                # 🙂 10.8.0.1 was the first.
                nodes:
                  node1: {address: %1$s}
                  node10:
                    address: "10.8.0.10"
                http:
                  a.test:
                    allow: [10.8.0.1]
                    backends: [&first "%1$s:80", {host: %1$s, port: 81}, {url: 'https://%1$s/a'}, "110.8.0.1:80"]
                  b.test: {backends: [*first]}
                tcp:
                  redis-main:
                    sentinel:
                      sentinels:
                        - %1$s:26379  # ours
                """;

        assertThat(new NodeAddressEdit("10.8.0.1", "10.8.0.200").in(file.formatted("10.8.0.1")))
                .isEqualTo(file.formatted("10.8.0.200"));
    }

    @Test
    void aNodeThatLeavesDockersAddressKeepsItForItsTraefik() {
        String file = """
                haproxy: {tcp_bind: "%1$s"}\r
                traefik: {metrics: "http://172.17.0.1:8082/metrics"}\r
                "api":\r
                  listen: %1$s:9180\r
                discovery: {edge: "https://%1$s:8443", hop_bind: "172.17.0.1:9444"}\r
                """;

        assertThat(new NodeAddressEdit("172.17.0.1", "10.8.0.1").in(file.formatted("172.17.0.1")))
                .isEqualTo(file.formatted("10.8.0.1"));
    }

    @Test
    void anIpv6AddressKeepsItsBrackets() {
        assertThat(new NodeAddressEdit("fd00::1", "fd00::").in("""
                        haproxy: {tcp_bind: "[FD00::1]"}
                        api: {listen: "[fd00::1]:9180"}
                        nodes: {a: {address: fd00::1}, b: {address: "fd00::1:2"}}
                        """)).isEqualTo("""
                        haproxy: {tcp_bind: "[fd00::]"}
                        api: {listen: "[fd00::]:9180"}
                        nodes: {a: {address: "fd00::"}, b: {address: "fd00::1:2"}}
                        """);
    }
}
