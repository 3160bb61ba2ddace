package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.site;

import org.junit.jupiter.api.Test;

/** Requests that HAProxy refused or answered itself reach no server after the import, and a comment says why. */
class HaproxyUnservedRequestsTest {
    private static final String ANSWERS = " tells HAProxy to answer these requests itself";

    @Test
    void theMonitorPageIsOnePath() throws Exception {
        String text = site("monitor-uri /up");

        assertThat(service(text, "wildcard_up_")).contains("line 10 (monitor-uri)" + ANSWERS, "[\"/up$\"]", CLOSED);
        assertThat(service(text, "*")).doesNotContain(CLOSED);
    }

    @Test
    void aMonitorPageThatABackendInheritsHasNoEffect() throws Exception {
        String text = site(
                "default_backend blog",
                "defaults",
                "mode http",
                "monitor-uri /up",
                "backend blog",
                "server one blog:80");

        assertThat(text).contains("blog:80").doesNotContain("/up", CLOSED);
    }

    @Test
    void theStatisticsTakeEveryPathBelowTheirs() throws Exception {
        String text = site("stats enable", "stats uri /stats/");

        assertThat(service(text, "wildcard_stats")).contains("line 11 (stats uri)" + ANSWERS, "[/stats]", CLOSED);
        assertThat(text).doesNotContain("/haproxy");
    }

    @Test
    void statisticsWithoutAnAddressCloseOnlyTheirDefaultPath() throws Exception {
        String text = site("stats enable");

        assertThat(service(text, "wildcard_haproxy_"))
                .contains("could not be imported: line 10 (stats enable)", "[\"/haproxy$\"]", CLOSED);
        assertThat(service(text, "*")).doesNotContain(CLOSED);
    }

    @Test
    void aRefusalRunsBeforeTheStatistics() throws Exception {
        assertThat(site("stats uri /stats/", "http-request deny if { path_beg /stats/ }"))
                .contains("line 11 (http-request deny) refuses")
                .doesNotContain(ANSWERS);
    }

    @Test
    void aBackendWithoutServersKeepsItsRequestsFromTheDefault() throws Exception {
        assertThat(service(site("use_backend empty if { hdr(host) a.org }", "backend empty"), "a.org"))
                .contains("leads to empty, which has no server that can be imported", CLOSED);
    }

    @Test
    void aRefusalIsNoRouteToABackendThatIsCalledDeny() throws Exception {
        String text = site("http-request deny if { hdr(host) a.org }", "backend deny", "server one inner:80");

        assertThat(service(text, "a.org")).contains(CLOSED).doesNotContain("inner:80");
    }

    @Test
    void anEarlierRuleIsNamedOnlyIfItMayHaveSentRequestsAnotherWay() throws Exception {
        String text = site(
                "use_backend none if { hdr(host) a.org }",
                "backend none",
                "http-request frobnicate",
                "http-request tarpit unless { src 10.8.0.0/24 }",
                "http-request set-header X-Role guest",
                "http-request set-path %[path,regsub(^/api/,/)]",
                "http-request deny");

        assertThat(service(text, "a.org"))
                .contains("left out: line 12 (http-request frobnicate)", "line 16 (http-request deny) refuses")
                .containsOnlyOnce("left out:");
    }

    @Test
    void aRouteToARefusingBackendIsNamedIfOtherAddressesWentElsewhere() throws Exception {
        String text = site(
                "use_backend none if { hdr(host) a.org } { src 10.8.0.0/24 }", "backend none", "http-request deny");

        assertThat(service(text, "a.org")).contains("left out: line 10 (use_backend)", CLOSED);
    }
}
