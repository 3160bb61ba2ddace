package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What public proxy files do, each in a few lines of our own. */
class CommonHabitsTest {
    private static final String CLOSED = "allow: [\"0.0.0.0/32\"]";
    private static final String SERVED = "backends: [\"app:80\"]";
    private static final String DYNAMIC = """
            http:
              services:
                app: {loadBalancer: {servers: [{url: "http://app"}]}}
              middlewares:
                secure: {redirectScheme: {scheme: https}}
                upgrade: {headers: {customRequestHeaders: {Connection: Upgrade}}}
              routers:
            """;

    private static String imported(String text) throws Exception {
        return ClassifiedImportFilesTest.imported(Path.of("a"), text.getBytes(StandardCharsets.UTF_8));
    }

    private static String router(String keys) {
        return DYNAMIC + "    one: {rule: 'Host(`a.org`)', service: app, " + keys + "}\n";
    }

    private static String haproxy(String... lines) throws Exception {
        return imported("defaults\nmode http\n" + String.join("\n", lines));
    }

    @Test
    void aFileMayBeIndentedAsAWhole() throws Exception {
        assertThat(imported("# routes\n" + router("tls: {}").indent(1))).contains(SERVED);
    }

    @Test
    void anEmptyResolverIsIgnored() throws Exception {
        assertThat(imported(router("tls: {certResolver: ''}"))).contains(SERVED).doesNotContain("resolver");
    }

    @Test
    void aMiddlewareThatSetsConnectionIsNamed() throws Exception {
        assertThat(imported(router("middlewares: [upgrade]")))
                .contains(SERVED, "left out: the 'Connection' header set by the middleware upgrade");
    }

    @Test
    void theDummyServerOfARedirectIsNotPublished() throws Exception {
        assertThat(imported(router("entryPoints: [web], tls: {}, middlewares: [secure]")))
                .doesNotContain(SERVED);
        assertThat(imported(router("entryPoints: [web, websecure], tls: {}, middlewares: [secure]")))
                .contains(SERVED);
    }

    @Test
    void aFurtherEntryPointIsNamed() throws Exception {
        assertThat(imported(router("entryPoints: [https, guests]")))
                .contains("left out: the entry point guests")
                .doesNotContain(CLOSED);
    }

    @Test
    void aVariableInARuleIsNamedAsTheCause() throws Exception {
        assertThat(imported(router("tls: {}").replace("a.org", "${SITE}")))
                .contains("it contains an unresolved variable");
    }

    @Test
    void aLostLoginForEveryHostClosesTheServicesThatGetItsRequests() throws Exception {
        String text = router("tls: {}") + "    two: {rule: 'Method(`PUT`)', service: app, middlewares: [login]}";

        assertThat(imported(text)).contains(CLOSED);
        assertThat(imported(text.replace("Method", "Host(`b.org`) && Method"))).doesNotContain(CLOSED);
    }

    @Test
    void aValueThatTheRegistryRefusesCostsItsKeyAndClosesTheService() throws Exception {
        assertThat(haproxy("listen a", "bind :80", "http-response set-header X_Odd 1", "server a app:80"))
                .contains(SERVED, CLOSED, "response_headers (")
                .doesNotContain("response_headers:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:81", "localhost:81", "[::1]:81", "/run/app.sock"})
    void whatWasForThisHostAloneIsClosed(String place) throws Exception {
        assertThat(haproxy("listen a", "bind " + place, "server a app:80")).contains(CLOSED);
        assertThat(haproxy("listen a", "bind " + place, "bind :80", "server a app:80"))
                .doesNotContain(CLOSED);
    }

    @Test
    void serversBehindTwoPortsAreNotOnePool() throws Exception {
        assertThat(haproxy("listen a", "bind :81", "server a app:80", "listen b", "bind :82", "server b admin:80"))
                .contains(SERVED, CLOSED, "it listened on port 81", "# - b (");
    }

    @Test
    void aCheckKeepsItsMethodAndPort() throws Exception {
        assertThat(haproxy("listen a", "bind :80", "option httpchk HEAD /primary", "server a app:80 check port 8008"))
                .contains("check: {path: /primary, method: HEAD, port: \"8008\"}");
    }

    @Test
    void checksAtDifferentPortsAreNamed() throws Exception {
        assertThat(haproxy(
                        "listen a", "bind :80", "default-server port 81", "server a app:80", "server b db:80 port 82"))
                .contains(CLOSED, "its servers differ in 'port'");
    }

    @Test
    void aListenSectionThatLeadsToABackendIsNotCalledUnused() throws Exception {
        assertThat(haproxy("listen a", "bind :80", "default_backend b", "backend b", "server a app:80"))
                .contains(SERVED)
                .doesNotContain("Left out");
    }

    @Test
    void twoApplicationsBehindHttpAndHttpsDoNotBecomeOnePool() throws Exception {
        assertThat(haproxy(
                        "listen shop",
                        "bind :443 ssl crt /a.pem",
                        "server one app:80",
                        "listen acme",
                        "bind :80",
                        "server one certbot:80"))
                .contains(SERVED, "sent such requests to acme")
                .doesNotContain("certbot");
        assertThat(imported(router("tls: {}")
                                .replace(
                                        "  services:\n",
                                        "  services:\n    old: {loadBalancer: {servers: [{url: 'http://old'}]}}\n")
                        + "    two: {rule: 'Host(`a.org`)', service: old, tls: {}}\n"))
                .contains(SERVED, "matches the same requests");
    }
}
