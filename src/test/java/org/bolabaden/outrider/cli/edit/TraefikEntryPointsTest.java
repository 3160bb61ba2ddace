package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TraefikEntryPointsTest {
    private static final String FILE = """
            x-common: &common {middlewares: [a@file]}
            EntryPoints:
              ssh: # no reusePort: here
                Address: ":2222"
                http: *common

              # for the broker
              "mqtt": &mqtt {address: '[::]:8883/tcp'}
              again: *mqtt
              dns: {
                address: ":5353/udp"
              }
              own: {address: ":1", reuseport: False}
              empty:
            entryPoints:
                 last:
                     address: :2
            """;

    @Test
    void everySpellingIsRead() {
        assertThat(TraefikEntryPoints.of(FILE))
                .containsExactly(
                        "ssh :2222 -",
                        "mqtt [::]:8883/tcp -",
                        "again [::]:8883/tcp -",
                        "dns :5353/udp -",
                        "own :1 false",
                        "empty - -",
                        "last :2 -");
    }

    @Test
    void eachEntryPointThatDoesNotSayOtherwiseSharesItsPort() {
        String shared = TraefikEntryPoints.withSharedPorts(FILE);

        assertThat(shared)
                .isEqualTo(FILE.replace("http: *common\n", "http: *common\n    reusePort: true\n")
                        .replace("&mqtt {", "&mqtt {reusePort: true, ")
                        .replace("dns: {", "dns: {reusePort: true, ")
                        .replace("address: :2\n", "address: :2\n         reusePort: true\n"));
        assertThat(TraefikEntryPoints.withSharedPorts(shared)).isEqualTo(shared);
    }
}
