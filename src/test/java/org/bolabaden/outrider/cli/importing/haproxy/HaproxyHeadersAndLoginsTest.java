package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.site;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The header and login rules of a haproxy.cfg become keys of services.yaml, or close the service. */
class HaproxyHeadersAndLoginsTest {
    private static final String STAFF = "http-request auth unless { http_auth(staff) }";

    @Test
    void aLoginThatIsAskedTwiceIsOneLogin() throws Exception {
        assertThat(site(STAFF, STAFF))
                .contains("basic_auth: secrets/staff.htpasswd")
                .doesNotContain(CLOSED);
    }

    @Test
    void aSecondListOfUsersClosesTheService() throws Exception {
        assertThat(site(STAFF, "http-request auth unless { http_auth(admins) }"))
                .contains("line 11 (http-request auth)", CLOSED);
    }

    @Test
    void aLoginForSomeAddressesClosesTheService() throws Exception {
        assertThat(site(STAFF + " or { src 10.8.0.0/24 }")).contains("line 10 (http-request auth)", CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"del-header X- -m beg", "set-header X-Role \"\"", "set-header X-Role %[src]"})
    void aHeaderRuleWithoutOneNameAndFixedValueClosesTheService(String rule) throws Exception {
        assertThat(site("http-request " + rule)).contains(CLOSED).doesNotContain("request_headers");
    }

    @Test
    void theLastRuleForAHeaderCountsInAnyCaseOfItsName() throws Exception {
        assertThat(site(
                        "http-request set-header X-Site shop",
                        "http-request set-header X-Role admin",
                        "http-request set-header x-role guest"))
                .contains("request_headers: {X-Site: shop, x-role: guest}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Proto http", "Port 80", "Host %[req.hdr(host)]"})
    void aHeaderThatTheEdgesSetNeedsNoKey(String header) throws Exception {
        assertThat(site("http-request set-header X-Forwarded-" + header))
                .contains("site:80")
                .doesNotContain("request_headers", CLOSED);
    }

    @Test
    void aHeaderThatTheEdgesSetReplacesAnEarlierValue() throws Exception {
        assertThat(site("http-request del-header X-Forwarded-Proto", "http-request set-header X-Forwarded-Proto http"))
                .contains("site:80")
                .doesNotContain("request_headers", CLOSED);
    }

    @Test
    void aSchemeOtherThanThatOfThePortIsKept() throws Exception {
        assertThat(site("http-request set-header X-Forwarded-Proto https"))
                .contains("request_headers: {X-Forwarded-Proto: https}");
    }

    @Test
    void settingForwardedForToTheClientRemovesWhatTheClientSent() throws Exception {
        assertThat(site("http-request set-header X-Forwarded-For %[src]"))
                .contains("request_headers: {X-Forwarded-For: \"\"}")
                .doesNotContain(CLOSED);
    }

    @Test
    void aSecretRequestHeaderClosesTheServiceSinceAClientCouldSendIt() throws Exception {
        assertThat(site("http-request set-header X-Token hunter2"))
                .contains("add X-Token to request_headers", CLOSED)
                .doesNotContain("hunter2");
    }

    @Test
    void aSecretResponseHeaderIsOnlyNamed() throws Exception {
        assertThat(site("http-response set-header X-Token hunter2"))
                .contains("add X-Token to response_headers")
                .doesNotContain("hunter2", CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"http-response, front", "http-after-response, back"})
    void aResponsePassesTheBackendThenTheFrontendThenTheAfterResponseRules(String ofBackend, String last)
            throws Exception {
        String text = site(
                "http-response set-header X-From front",
                "default_backend blog",
                "backend blog",
                "server one blog:80",
                ofBackend + " set-header X-From back");

        assertThat(text).contains("response_headers: {X-From: " + last + "}").doesNotContain(CLOSED);
    }
}
