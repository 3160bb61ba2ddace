package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.site;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which services a condition of haproxy.cfg acts on. A test that is not understood may hold for any request. */
class HaproxyConditionsTest {
    private static final String WILDCARD = "use_backend shop if { hdr_end(host) .a.org }";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hdr_beg(host) admin",
                "hdr_beg(host) admin.",
                "hdr_beg(host) admin.a",
                "hdr_dom(host) admin",
                "hdr_dom(host) admin.a",
                "hdr_sub(host) min.a"
            })
    void aRefusalOfSomeNamesOfAWildcardClosesItsService(String test) throws Exception {
        assertThat(service(site("http-request deny if { " + test + " }", WILDCARD), "*.a.org"))
                .contains("could not be imported: line 10 (http-request deny)", CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hdr(host)", "hdr_end(host)", "hdr_beg(host)", "hdr_dom(host)"})
    void aRefusalInAnotherDomainLeavesAWildcardOpen(String fetch) throws Exception {
        assertThat(service(site("http-request deny if { " + fetch + " admin.b.org }", WILDCARD), "*.a.org"))
                .doesNotContain(CLOSED);
    }

    @Test
    void aRefusalByTheBeginningOfANameClosesTheDefaultService() throws Exception {
        assertThat(service(site("http-request deny if { hdr_beg(host) admin.b.org }"), "*"))
                .contains(CLOSED);
    }

    @Test
    void aRefusalByTheBeginningOfANameLeavesOtherNamedHostsOpen() throws Exception {
        String text = site("http-request deny if { hdr_beg(host) admin. }", "use_backend shop if { hdr(host) a.org }");

        assertThat(service(text, "a.org")).doesNotContain(CLOSED);
    }

    @Test
    void aRefusalOfAllOtherHostsLeavesOnlyTheNamedHost() throws Exception {
        assertThat(site("http-request deny unless { hdr(host) a.org }"))
                .containsSubsequence("a.org:", "site:80")
                .containsOnlyOnce("backends:")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 8080})
    void aHostWithAPortOfTheFrontendIsThatHost(int port) throws Exception {
        assertThat(service(site("bind :8080", "use_backend shop if { hdr(host) a.org:" + port + " }"), "a.org"))
                .contains("shop:80")
                .doesNotContain(CLOSED);
    }

    @Test
    void aHostWithAnotherPortClosesThatHost() throws Exception {
        assertThat(service(site("use_backend shop if { hdr(host) a.org:8080 }"), "a.org"))
                .contains("line 10 (use_backend)", CLOSED);
    }

    @Test
    void aNameAmongTheClientAddressesClosesTheService() throws Exception {
        assertThat(site("http-request deny unless { src 10.8.0.0/24 office.example.org }"))
                .contains("could not be imported: line 10 (http-request deny)", CLOSED);
    }

    @Test
    void aConnectionWithAServerNameBeginsWithAClientHello() throws Exception {
        String route = "use_backend shop if { req.ssl_sni a.org } { req.ssl_hello_type %d }";

        assertThat(site("mode tcp", route.formatted(1))).contains("sni: [a.org]", "shop:80");
        assertThat(site("mode tcp", route.formatted(2))).contains(CLOSED).doesNotContain("shop:80");
    }

    @Test
    void aContentRuleOfAStreamKnowsTheServerName() throws Exception {
        assertThat(site("mode tcp", "tcp-request content reject unless { req.ssl_sni a.org }"))
                .containsSubsequence("sni: [a.org]", "site:80")
                .containsOnlyOnce("backends:")
                .doesNotContain(CLOSED);
    }

    @Test
    void aContentRuleOfAnHttpFrontendKnowsOnlyTheAddress() throws Exception {
        assertThat(service(site("tcp-request content reject if { req.ssl_sni a.org }"), "*"))
                .contains("line 10 (tcp-request content)", CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"connection", "session", "content"})
    void aRejectionOfOtherAddressesBecomesAllow(String stage) throws Exception {
        assertThat(site("tcp-request " + stage + " reject unless { src 10.8.0.0/24 }"))
                .contains("allow: [\"10.8.0.0/24\"]")
                .doesNotContain(CLOSED);
    }

    @Test
    void aRouteForSomeAddressesLetsOnlyThoseIn() throws Exception {
        assertThat(service(site("use_backend shop if { hdr(host) a.org } { src 10.8.0.0/24 }"), "a.org"))
                .contains(
                        "allow: [\"10.8.0.0/24\"]",
                        "shop:80",
                        "line 10 (use_backend) matches only some source addresses");
    }
}
