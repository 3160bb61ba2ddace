package org.bolabaden.outrider.core.haproxy.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Effect;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Keyword;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackendSettingsTest {
    private static final Keyword COOKIE = new Keyword("cookie", Effect.AFFINITY);

    private static BackendSettings web(String text) {
        return BackendSettings.byBackend(text, false).get("web");
    }

    private static BackendSettings with(String line) {
        return web("defaults\n mode http\nbackend web\n " + line + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "teleport on, teleport",
        "option teleport, option teleport",
        "http-request teleport(secret) secret, http-request teleport",
        "tcp-request content teleport, tcp-request content teleport",
        "mode log, mode log",
        "server one 10.0.0.1:80 check teleport secret, teleport",
        "default-server inter 1s teleport, teleport",
        "server-template web 3 app:80 teleport, teleport",
        "server one 10.0.0.1:80 \"${OPTIONS[*]}\", ${OPTIONS[*]}"
    })
    void anUnknownKeywordIsNamedWithoutItsValues(String line, String keyword) {
        assertThat(with(line).keywords()).containsExactly(new Keyword(keyword, Effect.UNKNOWN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stick-table type ip size 1k store http_req_rate(10s)",
                "http-request track-sc1 src",
                "http-request lua.check",
                "http-request set-var(txn.cookie) str(stick)",
                "no option redispatch",
                "# cookie SERVER insert",
                "server cookie 10.0.0.1:80 cookie redir agent-send source check",
            })
    void aLineThatOnlyLooksLikeAffinityLimitsNothing(String line) {
        assertThat(with(line).keywords()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "defaults\n cookie S insert\nbackend web\n",
                "defaults\r\n\tcookie\tS insert\r\n\r\nlisten \"web\" # the shop\r\n",
                "defaults sticky\n cookie S insert\ndefaults plain\nbackend web from sticky\n",
                "defaults\nbackend web\n.if defined(STICKY)\n cookie S insert\n.endif\n",
                "defaults\n.if defined(STICKY)\nbackend web\n cookie S insert\n.else\nbackend web\n.endif\n"
            })
    void aCookieIsFoundWhereverItIsWritten(String file) {
        assertThat(web(file).keywords()).containsExactly(COOKIE);
    }

    @Test
    void theDefaultsOfAnotherBackendDoNotCount() {
        assertThat(web("defaults\n cookie S insert\nbackend shop\ndefaults\nbackend web\n")
                        .keywords())
                .isEmpty();
    }

    @Test
    void settingsAreIncompleteWithoutCertainDefaultsOrAfterAnEdit() {
        assertThat(with("balance random(2)"))
                .returns(true, BackendSettings::complete)
                .returns(Optional.of("random"), BackendSettings::balance);
        assertThat(web("backend web\n").complete()).isFalse();
        assertThat(with(".if defined(A)\n.endif").complete()).isTrue();
        assertThat(web(".if defined(A)\ndefaults\n.else\ndefaults\n.endif\nbackend web\n")
                        .complete())
                .isFalse();
        assertThat(BackendSettings.byBackend("defaults\nbackend web\n", true)
                        .get("web")
                        .complete())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "use_backend spare if { nbsrv(web) lt 2 }, nbsrv",
        "acl dead nbsrv(web) lt 10, nbsrv",
        "use_backend spare unless { srv_is_up(web/one) }, srv_is_up",
        "use_backend spare if { connslots(web) lt 5 }, connslots",
        "use_backend spare if { nbsrv(web) lt 1 },",
        "acl dead nbsrv(web) eq 0,",
        "use_backend spare if { nbsrv(other) lt 2 },",
        "http-response set-header X-Up %[nbsrv(web)],",
        "log-format %[nbsrv(web)],",
        "http-response set-header X-Up 1 if { nbsrv(web) lt 2 }, nbsrv",
        "http-request set-var(txn.up) nbsrv(web), nbsrv",
        "http-request set-header X-Up %[nbsrv(web)], nbsrv",
        "'use_backend spare if { str(web),nbsrv lt 3 }', nbsrv",
        "'use_backend spare if { str(other),nbsrv lt 3 }',",
        "'use_backend spare if { req.hdr(host),nbsrv lt 3 }', nbsrv",
        "'use_backend spare if { req.hdr(host),nbsrv eq 0 }',",
        "'use_backend %[nbsrv(web),map(pools.map)]', nbsrv",
        "acl few nbsrv(web) eq 0 1, nbsrv",
        "acl few \"nbsrv(${POOL})\" lt 2, nbsrv",
        "acl few nbsrv(elsewhere) lt 2, nbsrv",
        "acl few \"${RULE[*]}\", $VARIABLE",
        "acl full connslots(web) lt 1, connslots",
        "acl full be_conn_free(web) le 200, be_conn_free",
        "acl full avg_queue(web) gt 5, avg_queue",
        "acl out srv_is_up(web/one) eq 0, srv_is_up",
        "acl light srv_uweight(web/one) lt 5, srv_uweight",
        "acl named path /nbsrv,",
        "acl named var(txn.nbsrv) lt 2,"
    })
    void aRuleCountsServersUnlessItOnlyAsksForTheLast(String rule, String fetch) {
        assertThat(web("defaults\nfrontend in\n " + rule + "\nbackend web\nbackend other\n")
                        .countedBy())
                .isEqualTo(Optional.ofNullable(fetch));
    }

    @Test
    void aRuleWithoutABackendsNameCountsItsOwn() {
        assertThat(with("http-request deny if { nbsrv lt 2 }").countedBy()).contains("nbsrv");
        assertThat(with("http-request deny unless { srv_is_up(one) }").countedBy())
                .contains("srv_is_up");
    }

    @Test
    void srvWeightsAreIgnoredOnlyIfEveryServerSaysSo() {
        String template = "server-template web 3 _web._tcp.test";
        assertThat(with(template + " resolve-opts allow-dup-ip,ignore-weight").ignoresSrvWeights())
                .isTrue();
        assertThat(with("default-server resolve-opts ignore-weight\n" + template)
                        .ignoresSrvWeights())
                .isTrue();
        assertThat(with(template + "\ndefault-server resolve-opts ignore-weight")
                        .ignoresSrvWeights())
                .isFalse();
    }

    @Test
    void noJumbleOfWordsHidesACookie() {
        String[] words =
                "server default-server server-template option no http-request tcp-request content acl if nbsrv( srv_is_up(/ ) source resolve-opts balance \" ' \\ # $ .if \n \n"
                        .split(" ", -1);
        Random random = new Random(1);
        for (int file = 0; file < 2_000; file++) {
            String jumble = Stream.generate(() -> words[random.nextInt(words.length)])
                    .limit(20)
                    .collect(Collectors.joining(" "));

            assertThat(with(jumble + "\n cookie S insert").keywords())
                    .as(jumble)
                    .contains(COOKIE);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            balance first                        | false
            option redis-check                   | false
            option tcp-check                     | false
            tcp-check expect string +PONG        | false
            tcp-check expect string +OK          | false
            tcp-check expect string role:master  | true
            tcp-check expect ! string role:slave | true
            tcp-check expect binary 6d6173746572 | true
            option httpchk GET /primary          | true
            option external-check                | true
            use-server a if { nbsrv(votes) ge 2 }| true
            """)
    void onlyChecksThatEveryRedisPassesAreKnownToFindNoPrimary(String line, boolean mayFind) {
        assertThat(with(line).mayFindPrimary()).isEqualTo(mayFind);
    }
}
