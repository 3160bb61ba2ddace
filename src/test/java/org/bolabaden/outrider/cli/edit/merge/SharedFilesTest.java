package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.edit.merge.Texts.files;
import static org.bolabaden.outrider.cli.edit.merge.Texts.text;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedFilesTest {
    private static final String FILE = "traefik/dynamic/a.yaml";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: 1 # this node only;b: 1                      | b: 1
            a: # this node only; x; # of x;; y;# of b;b: 1  | '# of b;b: 1'
            a: # this node only;- x;- y;b: 1                | b: 1
            a:;- x # this node only;- y                     | a:;- y
            a: 1;# this node only;b: 1                      | a: 1;# this node only;b: 1
            '# this node only;a: 1'                         |
            """)
    void aMarkedLineStaysOnTheNodeWithItsBlock(String own, String shared) {
        assertThat(SharedFiles.of(files(FILE, own))).isEqualTo(files(FILE, shared));
    }

    @Test
    void theConfigurationNamesTheFilesThatGoWithIt() {
        Map<String, String> configuration = Map.of(
                SharedFiles.WATCHER,
                text("api: {tls: {key_file: own.pem}};dns: {key_file: /etc/bolabaden/secrets/dns};a_file: /elsewhere"),
                SharedFiles.TRAEFIK,
                text("experimental: {localPlugins: {}} # /etc/traefik/unused;# provider: cloudflare"),
                "haproxy/base.cfg",
                text("bind :2 crt /etc/haproxy/certs/"),
                FILE,
                text("basicAuth: {usersFile: '/etc/traefik/users', realm: /etc/passwd}"));

        assertThat(NamedPaths.in(configuration))
                .containsExactly(
                        "haproxy/certs/", "secrets.env", "secrets/dns", "traefik/plugins-local", "traefik/users");
    }
}
