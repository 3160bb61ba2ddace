package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bolabaden.outrider.cli.edit.NodeSpecificSettingsRewriter.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSpecificSettingsRewriterTest {
    private static NodeSpecificSettingsRewriter to(String publicAddress, String watcher) {
        return new NodeSpecificSettingsRewriter(
                new Host("one.example.org", "10.8.0.1", "198.51.100.11", "172.17.0.1", ""),
                new Host("two.example.org", "10.8.0.2", publicAddress, "172.18.0.1", watcher));
    }

    @Test
    void theOtherNodeKeepsWhatIsItsOwn() {
        NodeSpecificSettingsRewriter translation = to("", """
            node: two
            api: {listen: "10.8.0.2:9180", tls: {certificate_file: two.pem}}
            haproxy:
              tcp_bind:
                - "[fd00::2]"
            """);

        assertThat(translation.of("watcher.yaml", """
            node: one
            api:
              listen: 10.8.0.1:9180  # private
              agent_check: 10.8.0.1:9181
            haproxy: {}
            certificates:
              import_dir: import
            otlp: {endpoint: "http://10.8.0.1:4318"}
            """)).isEqualTo("""
                    node: two
                    api:
                      listen: "10.8.0.2:9180"  # private
                      agent_check: 10.8.0.2:9181
                      tls: {certificate_file: two.pem}
                    haproxy: {tcp_bind: ["[fd00::2]"]}
                    certificates: {}
                    otlp: {endpoint: "http://10.8.0.1:4318"}
                    """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        198.51.100.11         | 192.0.2.2 | dns: {address: 192.0.2.9} | dns: {address: 192.0.2.9}
        {static: [192.0.2.1]} | 192.0.2.2 | ''                        | dns: {address: "192.0.2.2"}
        10.8.0.1              | ''        | ''                        | dns: {address: "10.8.0.2"}
        {interface: eth0}     | ''        | ''                        | ''
        198.51.100.11         | ''        | ''                        | ''
        """)
    void noNodePublishesTheAddressOfAnother(String written, String publicAddress, String present, String result) {
        assertThat(to(publicAddress, present)
                        .of("watcher.yaml", "dns: {address: " + written + "}\n")
                        .strip())
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"'public: true', true", "'', false", "'public: false', false"})
    void onlyAPublicNodeGetsAWayToLookItsAddressUp(String watcher, boolean gets) {
        NodeSpecificSettingsRewriter rewriter = new NodeSpecificSettingsRewriter(
                new Host("one", "10.8.0.1", "", "", ""), new Host("two", "10.8.0.2", "", "", watcher));

        assertThat(rewriter.of("watcher.yaml", "dns: {address: {echo: ['https://ip.example.org']}}\n")
                        .contains("echo"))
                .isEqualTo(gets);
    }

    @Test
    void listenersMoveAndTheServersThatTheyUseStay() {
        String traefik = "entryPoints: {ssh: {address: '%s:22'}}\nmetrics: {statsD: {address: '10.8.0.1:8125'}}";
        String haproxy = "listen own\n  bind %s:25,10.8.0.10:25,ipv4@%s:25\n  server mail 10.8.0.1:2525\n";
        NodeSpecificSettingsRewriter translation = to("192.0.2.2", "");

        assertThat(translation.of("traefik/traefik.yml", traefik.formatted("198.51.100.11")))
                .isEqualTo(traefik.formatted("192.0.2.2"));
        assertThat(translation.of("haproxy/base.cfg", haproxy.formatted("10.8.0.1", "172.17.0.1")))
                .isEqualTo(haproxy.formatted("10.8.0.2", "172.18.0.1"));
    }

    @Test
    void aPublicListenerNeedsTheOtherNodesPublicAddress() {
        assertThatThrownBy(() -> to("", "").of("haproxy/base.cfg", "  bind 198.51.100.11:25"))
                .hasMessageContaining("--public-address");
    }
}
