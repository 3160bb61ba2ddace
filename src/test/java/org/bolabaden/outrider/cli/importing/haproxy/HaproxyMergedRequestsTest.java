package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.COMMENT;
import static org.bolabaden.outrider.cli.importing.SmallImports.haproxy;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.site;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One service gets requests that HAProxy told apart: plain HTTP and HTTPS, or {@code /admin.php} and other paths. The
 * service is closed if a client would get more than before.
 */
class HaproxyMergedRequestsTest {
    private static final String SHOP = "default_backend shop";
    private static final String API = "use_backend api if { path_beg /api }";
    private static final String TLS = "bind :443 ssl crt a.pem";
    private static final String OPTIONAL = "https: {required: false}";
    private static final String SENT = "plain HTTP is now redirected to HTTPS; in haproxy.cfg, ";

    /** The rule for HTTPS is line 9, and the rule for plain HTTP is line 12. */
    private static String ports(String secure, String plain) throws Exception {
        return haproxy("frontend secure", TLS, secure, "frontend plain", "bind :80", plain);
    }

    @Test
    void aSiteAtBothPortsKeepsPlainHttp() throws Exception {
        assertThat(ports(SHOP, SHOP)).contains(OPTIONAL).doesNotContain(SENT, CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redirect scheme https", ""})
    void aSiteThatOnlyHttpsReachedNeedsNoComment(String plain) throws Exception {
        assertThat(service(ports(SHOP, plain), "*")).contains("shop:80").doesNotContain(OPTIONAL, COMMENT, CLOSED);
    }

    @ParameterizedTest
    @CsvSource({
        "default_backend api, line 12 (default_backend) sent such requests to api",
        "http-request deny, line 12 (http-request deny) refuses these requests"
    })
    void aCommentSaysWhatElsePlainHttpGot(String plain, String before) throws Exception {
        assertThat(service(ports(SHOP, plain), "*"))
                .contains(SENT + before, "shop:80")
                .doesNotContain(OPTIONAL, CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"'', no rule matched such requests", "http-request deny, line 9 (http-request deny) refuses"})
    void aSiteThatOnlyPlainHttpReachedIsClosed(String secure, String before) throws Exception {
        assertThat(service(ports(secure, SHOP), "*"))
                .contains("served only over plain HTTP; over HTTPS " + before, OPTIONAL, "shop:80", CLOSED);
    }

    @Test
    void theRulesOfBothPortsAreNamedIfNeitherServes() throws Exception {
        assertThat(ports("http-request deny", "http-request return status 200"))
                .contains("line 9 (http-request deny) refuses", "line 12 (http-request return) tells HAProxy to answer")
                .doesNotContain("backends:");
    }

    @Test
    void aRedirectToHttpsIsNotNamedBesideARefusal() throws Exception {
        assertThat(ports("http-request deny", "redirect scheme https"))
                .contains("line 9 (http-request deny) refuses")
                .doesNotContain("line 12");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TLS, "http-request deny unless { src 10.8.0.0/24 }"})
    void pathsOfAnotherBackendWithTheSameAccessRulesAreOnlyNamed(String forAll) throws Exception {
        assertThat(service(site(forAll, API), "*"))
                .contains(
                        "this service now also gets /api*; in haproxy.cfg, line 11 (use_backend) sent such requests to api")
                .doesNotContain(CLOSED);
    }

    @Test
    void pathsThatRequiredHttpsCloseAServiceThatTakesPlainHttp() throws Exception {
        assertThat(service(site(TLS, "redirect scheme https if { path_beg /admin } !{ ssl_fc }"), "*"))
                .contains("because this service now also gets /admin*", CLOSED);
    }

    @Test
    void pathsWithARemovedHeaderCloseAServiceOfTheSameBackend() throws Exception {
        assertThat(service(site("http-request del-header X-Role if { path_beg /admin }"), "*"))
                .contains("because this service now also gets /admin*", CLOSED);
    }

    @Test
    void aHeaderThatWasRemovedForAnotherBackendClosesNothing() throws Exception {
        assertThat(service(site("http-request del-header X-Role if { path_beg /api }", API), "*"))
                .contains("this service now also gets /api*")
                .doesNotContain(CLOSED);
    }
}
