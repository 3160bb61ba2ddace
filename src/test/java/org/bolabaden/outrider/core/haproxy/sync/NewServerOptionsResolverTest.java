package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines;
import org.junit.jupiter.api.Test;

class NewServerOptionsResolverTest {
    @Test
    void whatAllServersHaveTheNewOneHasToo() {
        assertThat(added("""
                defaults
                  default-server check inter 5s init-addr last,none
                backend site
                  default-server maxconn 50 resolvers dns
                  server a:80 10.0.0.1:80 send-proxy-v2 weight 7 id 3
                  server b:80 10.0.0.2:80 send-proxy-v2 disabled # for now
                """)).isEqualTo("check inter 5s maxconn 50 send-proxy-v2");
    }

    @Test
    void theLastDefaultsCountAndTheOnesThatASectionNames() {
        String files = """
                defaults one
                  default-server send-proxy
                defaults two from one
                  default-server maxconn 5
                defaults
                  default-server on-marked-down shutdown-sessions
                """;

        assertThat(added(files + "backend site\n server a:80 10.0.0.1:80\n"))
                .isEqualTo("on-marked-down shutdown-sessions");
        assertThat(added(files + "backend site from two\n server a:80 10.0.0.1:80\n"))
                .isEqualTo("send-proxy maxconn 5");
    }

    @Test
    void whatAServerTakesBackIsNotGivenToTheNewOne() {
        assertThat(added("""
                backend site
                  default-server check ssl verify none
                  server a:80 10.0.0.1:80 no-check no-ssl
                """)).isEqualTo("verify none");
    }

    @Test
    void aNewServerGetsItsOwnCookieAndCheckAddress() {
        assertThat(added("""
                backend site
                  server one 10.0.0.1:80 cookie one addr 10.0.0.1 port 81 check
                  server two 10.0.0.2:80 cookie two addr 10.0.0.2 port 81 check
                """)).isEqualTo("cookie new:80 addr 10.0.0.9 port 81 check");
    }

    @Test
    void aNameThatIsAskedForByTlsIsTheNewOnes() {
        Map<String, Backend> registered =
                registered(Plans.service("site").tls("a.example.org").tls("b.example.org"));
        BackendServerLines servers = servers("""
                backend site
                  server a.example.org:443 10.0.0.1:443 ssl verify required ca-file @system-ca sni str(a.example.org) verifyhost a.example.org
                """);

        assertThat(new NewServerOptionsResolver(
                                servers, false, registered, registered.get("b.example.org:443"), "10.0.0.2")
                        .resolve())
                .isInstanceOf(ServerConnectionOptions.LikeNeighbours.class)
                .hasToString("LikeNeighbours[options=ssl verify required ca-file @system-ca sni str(b.example.org)"
                        + " verifyhost b.example.org]");
    }

    @Test
    void theLineOfTheServerItselfIsTheBestWitness() {
        assertThat(added("""
                backend site
                  server a:80 10.0.0.1:80 send-proxy
                  server new:80 10.0.0.9:80 cookie mine
                """)).isEqualTo("cookie mine");
    }

    @Test
    void nothingIsGuessed() {
        assertThat(doubt("server a:80 10.0.0.1:80 send-proxy\n server b:80 10.0.0.2:80"))
                .isEqualTo("a:80 has 'send-proxy' and b:80 has not");
        assertThat(doubt("server a:80 10.0.0.1:80\n server b:80 10.0.0.2:80 backup"))
                .isEqualTo("b:80 has 'backup' and a:80 has not");
        assertThat(doubt("server a:80 10.0.0.1:80 cookie left"))
                .isEqualTo("'cookie left' of a:80 may apply only to that server");
        assertThat(doubt("server a:80 10.0.0.1:80 ssl verify none sni str(x.example.org)"))
                .isEqualTo("'sni str(x.example.org)' of a:80 may apply only to that server");
        assertThat(doubt("server a:80 10.0.0.1:80 maxconn \"${MOST}\"")).contains("variable");
        assertThat(doubt(".if defined(X)\n server a:80 10.0.0.1:80\n .endif")).contains(".if");
    }

    @Test
    void theFirstServerOfABackendHasWhatDefaultServerSays() {
        assertThat(added("backend site\n default-server send-proxy\n"))
                .isEqualTo("check inter 10s fall 3 rise 2 send-proxy");
    }

    private static String added(String configuration) {
        ServerConnectionOptions reach = reach(configuration);
        assertThat(reach).isInstanceOf(ServerConnectionOptions.LikeNeighbours.class);
        return reach.options().toString();
    }

    private static String doubt(String lines) {
        return ((ServerConnectionOptions.Unknown) reach("backend site\n " + lines + "\n")).why();
    }

    private static ServerConnectionOptions reach(String configuration) {
        Map<String, Backend> registered =
                registered(Plans.service("site").ready("a", 80).ready("new", 80, "10.0.0.9"));
        return new NewServerOptionsResolver(
                        servers(configuration),
                        false,
                        registered,
                        Objects.requireNonNull(registered.get("new:80")),
                        "10.0.0.9")
                .resolve();
    }

    private static BackendServerLines servers(String configuration) {
        return Objects.requireNonNull(
                BackendServerLines.byBackend(configuration).get("site"));
    }

    private static Map<String, Backend> registered(Plans plans) {
        Map<String, Backend> byName = new HashMap<>();
        plans.registry()
                .forEach(service -> service.backends()
                        .forEach(backend -> byName.put(backend.id().serverName(), backend)));
        return byName;
    }
}
