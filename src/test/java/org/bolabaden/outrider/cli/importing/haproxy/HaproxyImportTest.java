package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.cli.importing.ClassifiedImportFilesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the import makes of single habits of a haproxy.cfg, above all of those that no comparison of responses can see.
 */
class HaproxyImportTest {
    private static final String CLOSED = "allow: [\"0.0.0.0/32\"]";
    private static final String BACKENDS = "backend shop\n server one shop:80\nbackend api\n server one api:80\n";

    private static String imported(String text) throws Exception {
        return ClassifiedImportFilesTest.imported(Path.of("haproxy.cfg"), text.getBytes(StandardCharsets.UTF_8));
    }

    private static String site(String... lines) throws Exception {
        return imported("defaults\n mode http\n" + BACKENDS + "listen site\n bind :80\n server one site:80\n"
                + String.join("\n", lines));
    }

    @Test
    void anEarlierRuleGoesBeforeACloserOne() throws Exception {
        String host = "use_backend shop if { hdr(host) a.org }";
        String path = "use_backend api if { hdr(host) a.org } { path_beg /api/ }";

        assertThat(site(path, host)).contains("api:80");
        assertThat(site(host, path)).doesNotContain("api:80").contains("# - api (haproxy.cfg:5): no imported service");
    }

    @Test
    void aPathForAllHostsGoesBeforeALaterHost() throws Exception {
        assertThat(site("use_backend api if { path_beg /api/ }", "use_backend shop if { hdr(host) a.org }"))
                .containsSubsequence("hosts: [a.org]", "paths: [/api]", "api:80");
    }

    @Test
    void theRequestsOfARefusingBackendDoNotFallToTheDefault() throws Exception {
        assertThat(site("use_backend none if { hdr(host) a.org }", "backend none", "http-request deny"))
                .containsSubsequence("\"*\":", "site:80", "a.org:", "line 12 (http-request deny) refuses", CLOSED)
                .containsOnlyOnce(CLOSED);
    }

    @Test
    void aConditionalRedirectIsNamedAndItsRequestsAreRefused() throws Exception {
        assertThat(site("redirect location /new if { path /old }"))
                .containsSubsequence("line 10 (redirect)", "paths: [\"/old$\"]", CLOSED)
                .containsOnlyOnce(CLOSED);
    }

    @Test
    void accessControlForTheBeginningOfAWordClosesTheServiceAbove() throws Exception {
        String office = " !{ src 10.8.0.0/24 }";

        assertThat(site("http-request deny if { path_beg /admin }" + office))
                .contains("because this service now also gets /admin*", CLOSED);
        assertThat(site("acl admin path /admin", "acl admin path_beg /admin/", "http-request deny if admin" + office))
                .containsSubsequence("paths: [/admin]", "allow: [\"10.8.0.0/24\"]")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"15min, 15m", "30sec, 30s", "50000, 50000ms", "2h, 2h"})
    void aTimeIsReadAsHaproxyDoes(String written, String time) throws Exception {
        assertThat(site("timeout server " + written))
                .contains("timeout: \"" + time + "\"", "site:80")
                .doesNotContain(CLOSED);
    }

    @Test
    void aTimeOutOfRangeIsNamedAndTheServiceStays() throws Exception {
        assertThat(site("timeout server 300"))
                .contains("left out: line 10 (timeout server)", "site:80")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "option httpchk GET /ok HTTP/1.1\\r\\nHost:\\ a.org\\r\\nX-Probe:\\ yes",
                "option httpchk GET /ok \"HTTP/1.1\\r\\nHost: a.org\\r\\nX-Probe: yes\"",
                "option httpchk\nhttp-check send meth GET uri /ok ver HTTP/1.1 hdr host a.org hdr X-Probe yes"
            })
    void aCheckKeepsItsHeaders(String lines) throws Exception {
        assertThat(site(lines))
                .contains("check: {path: /ok, host: a.org, headers: {X-Probe: yes}}")
                .doesNotContain(CLOSED);
    }

    @Test
    void aBackendsOwnCheckInheritsNoStepOfTheDefaults() throws Exception {
        assertThat(imported("""
                defaults
                    option httpchk GET /old
                    http-check expect status 404
                listen app
                    bind :7000
                    option httpchk GET /new
                    server one 10.8.0.1:7001 check
                """)).contains("path: /new").doesNotContain("404", CLOSED);
    }

    @Test
    void aCheckWithoutAMethodAsksByOptions() throws Exception {
        assertThat(site("option httpchk /ok", "http-check expect status 200,204"))
                .contains("check: {path: /ok, method: OPTIONS, expect: {status: [\"200\", \"204\"]}}");
    }

    @ParameterizedTest
    @CsvSource({"master, primary: role", "slave, 'check: {type: redis, role: replica}'"})
    void redisIsChosenByItsRole(String role, String key) throws Exception {
        String text = imported("""
                listen redis
                    bind :6379
                    option tcp-check
                    tcp-check send AUTH\\ hunter2\\r\\n
                    tcp-check expect string +OK
                    tcp-check send info\\ replication\\r\\n
                    tcp-check expect string role:%s
                    server one 10.8.0.1:6380 check
                    server two 10.8.0.2:6380 check
                """.formatted(role));

        assertThat(text).contains(key, "check.password_file").doesNotContain("hunter2", CLOSED);
    }

    @Test
    void aDefaultServerHoldsForTheServersBelowIt() throws Exception {
        assertThat(site("default-server backup", "server two spare:80", "server three other:80 no-backup"))
                .contains("backends: [\"site:80\", \"other:80\"]", "the server two, which is backup");
    }

    @Test
    void aFrontendAtAnotherPortTakesNothingFromTheSite() throws Exception {
        assertThat(site("frontend inner", "bind :8081", "use_backend api if { hdr(host) a.org }"))
                .contains("site:80", "it listened on port 8081")
                .doesNotContain("api:80", CLOSED);
    }

    @Test
    void aFrontendWithTooManyTestsIsNamed() throws Exception {
        String paths =
                IntStream.range(0, 2_000).mapToObj(number -> "/p" + number).collect(Collectors.joining(" "));

        assertThat(site("http-request deny if { path " + paths + " }"))
                .contains("import it in parts")
                .doesNotContain("backends:");
    }

    @Test
    void aThousandHostsBecomeAThousandServices() throws Exception {
        String routes = IntStream.range(0, 1_000)
                .mapToObj("use_backend shop if { hdr(host) h%d.org }"::formatted)
                .collect(Collectors.joining("\n"));

        assertThat(site(routes).lines().filter(line -> line.contains("shop:80")))
                .hasSize(1_000);
    }
}
