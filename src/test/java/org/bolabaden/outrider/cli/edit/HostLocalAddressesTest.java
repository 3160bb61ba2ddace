package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a semicolon ends a line. */
class HostLocalAddressesTest {
    private static final String FILE = "traefik/dynamic/a.yaml";
    private static final HostLocalAddresses LOCAL = new HostLocalAddresses(
            List.of("192.168.16.1/20"), Set.of("app.home"), Set.of("10.8.0.1", "192.168.16.1"), Set.of("9999"));

    private static List<String> found(String file, String present, String sent) {
        Map<String, String> next = Map.of(file, sent.replace(';', '\n'));
        return LOCAL.in(file, new HostLocalAddresses.Change(Map.of(file, present.replace(';', '\n')), next, next));
    }

    private static String service(String url) {
        return "http: {services: {a: {loadBalancer: {servers: [{url: '" + url + "'}]}}}}";
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8080, 127.0.0.1:8080",
        "h2c://127.8.9.1:1/path, 127.8.9.1:1",
        "http://ann:s3cret@LocalHost/s3cret, localhost:80",
        "https://[::1], [::1]:443",
        "http://[::ffff:127.0.0.1]:81, [::ffff:127.0.0.1]:81",
        "http://0.0.0.0:81, 0.0.0.0:81",
        "http://:81, :81",
        "http://app.localhost.:81, app.localhost:81",
        "http://app.home:81, app.home:81",
        "http://169.254.1.1:81, 169.254.1.1:81",
        "http://host.docker.internal:81, host.docker.internal:81",
        "http://172.17.0.1:81, 172.17.0.1:81",
        "http://192.168.17.5:81, 192.168.17.5:81"
    })
    void aNewServerAtAHostLocalAddressIsNamedWithoutItsSecrets(String url, String shown) {
        assertThat(found(FILE, "", service(url)))
                .containsExactly(
                        FILE + " has the host-local address " + shown + " at http.services.a.loadBalancer.servers.url");
    }

    @Test
    void aNamedFileWithAHostLocalAddressIsSharedOnlyWithTheMark() {
        assertThat(found("secrets/phone", "", "http://localhost:8090/s3cret"))
                .singleElement()
                .asString()
                .contains("localhost:8090", "# same on every node")
                .doesNotContain("s3cret");
        assertThat(found("secrets/phone", "", "http://localhost:8090/s3cret;# same on every node"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.8.0.1:81",
                "192.168.16.1:81",
                "192.168.1.5",
                "172.31.0.5",
                "nas:5000",
                "localhost.example.org"
            })
    void anAddressOfANodeOrOfAnotherMachineIsShared(String address) {
        assertThat(found(FILE, "", service("http://" + address))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            traefik/dynamic/a.yaml | tcp: {services: {a: {loadBalancer: {servers: [{address: ":5432"}]}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {headers: {forwardAuth: {address: "http://localhost:9091"}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {plugin: {b: {lapiHost: "127.0.0.1:8080"}}}}}
            traefik/dynamic/a.yaml | a: # same on every node;  b: c;url: http://127.0.0.1
            traefik/dynamic/a.yaml | rule: Host(`{{ env "A" }}`);servers:;  - url: http://127.0.0.1:{{ env "B" }}
            traefik/dynamic/a.toml | [[http.services.a.loadBalancer.servers]];url = "http://127.0.0.1:8080"
            traefik/traefik.yml    | providers: {redis: {endpoints: ["127.0.0.1:6379"]}}
            traefik/traefik.yml    | providers: {docker: {endpoint: "unix:///run/other.sock"}}
            watcher.yaml           | # same on every node;otlp: {endpoint: "http://127.0.0.1:4318"}
            haproxy/base.cfg       | listen a; bind :81; server a 127.0.0.1:8080 check
            haproxy/base.cfg       | backend a; server a ipv6@::1:8080
            haproxy/base.cfg       | backend a; server a localhost
            haproxy/base.cfg       | backend a; server a /run/app.sock
            haproxy/base.cfg       | listen a; bind 10.8.0.1:81; server a 127.0.0.1:81
            """)
    void everyKindOfFileAndKeyCounts(String file, String text) {
        assertThat(found(file, "", text)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            traefik/dynamic/a.yaml | # same on every node;url: http://127.0.0.1
            traefik/dynamic/a.yaml | servers: # same on every node;- url: http://127.0.0.1;- url: http://127.0.0.2
            traefik/dynamic/a.yaml | # url: http://127.0.0.1;average: 10;version: 1.2.3
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "ClientIP(`127.0.0.1`)"}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {ipAllowList: {sourceRange: [127.0.0.1, 172.17.0.0/16]}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {headers: {customRequestHeaders: {Host: localhost}}}}}
            traefik/dynamic/a.toml | sourceRange = [;  "127.0.0.1",;]
            traefik/traefik.yml    | entryPoints: {a: {address: "127.0.0.1:81", forwardedHeaders: {trustedIPs: [127.0.0.1]}}}
            traefik/traefik.yml    | providers: {docker: {endpoint: "unix:///run/docker-filter/docker.sock"}}
            watcher.yaml           | notify: [{mail: {to: root@localhost}}];haproxy: {socket: /run/haproxy/admin.sock}
            haproxy/base.cfg       | listen a; bind 127.0.0.1:81; http-request deny unless { src 127.0.0.1 }
            haproxy/base.cfg       | backend a # same on every node; server a 127.0.0.1:8080
            secrets/key            | 127.0.0.1 :81 localhost
            """)
    void listenersAllowlistsAndMarkedSettingsAreShared(String file, String text) {
        assertThat(found(file, "", text)).isEmpty();
    }

    @Test
    void onlyANewOrChangedSettingCounts() {
        String present = service("http://127.0.0.1:81");

        assertThat(found(FILE, present, present + ";tls: {}")).isEmpty();
        assertThat(found(FILE, present, service("http://127.0.0.1:82"))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"9182, 0", "9999, 1"})
    void aSharedListenerIsTheSameEverywhereUnlessItsPortIsTaken(int port, int errors) {
        Map<String, String> sent = new HashMap<>();
        sent.put("watcher.yaml", "status_page: {listen: '127.0.0.1:" + port + "'}");
        sent.put(FILE, service("http://localhost:" + port));

        assertThat(LOCAL.in(FILE, new HostLocalAddresses.Change(Map.of(), sent, sent)))
                .hasSize(errors);
    }
}
