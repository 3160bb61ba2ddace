package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileConfigParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[http.routers]\nown = { rule = 'Host(`a.org`)', middlewares = ['login'], tls = { options = 'mtls' } }",
                "http.routers.own.rule = 'Host(`a.org`)'\nhttp.routers.own.middlewares = 'login'\nhttp.routers.own.tls.options = 'mtls'",
                "[HTTP.Routers.\"own\"]\nRule = \"\"\"\nHost(`a.org`)\"\"\"\nmiddlewares = [\n  'login', # why\n]\ntls = { options = 'mtls@file' }"
            })
    void tomlIsReadInEverySpelling(String text) {
        Router router = FileConfigParser.read("own.TOML", text).http().routers().get("own@file");

        assertThat(router.rule().orElseThrow().hosts()).containsExactly("a.org");
        assertThat(router.middlewares()).containsExactly("login@file");
        assertThat(router.tlsOptions()).contains("mtls@file");
    }

    @Test
    void yamlIsReadWithAnchorsAndMergeKeys() {
        Router router = Configs.file("""
                http:
                  routers:
                    first: &first {rule: Host(`a.org`), middlewares: [login], tls: ~}
                    second: {<<: [*first], rule: Host(`b.org`)}
                """).http().routers().get("second@file");

        assertThat(router.ruleText()).isEqualTo("Host(`b.org`)");
        assertThat(router.middlewares()).containsExactly("login@file");
        assertThat(router.tlsOptions()).isEmpty();
    }

    @Test
    void tlsOptionsSayWhetherTheyAskForAClientCertificate() {
        Map<String, TlsOptions> options = Configs.file("""
                tls:
                  options:
                    default: {sniStrict: true, minVersion: VersionTLS12}
                    byFiles: {clientAuth: {caFiles: [ca.pem]}}
                    byType: {clientAuth: {clientAuthType: RequestClientCert}}
                    none: {clientAuth: {caFiles: [ca.pem], clientAuthType: NoClientCert}}
                """).tlsOptions();

        assertThat(options.values())
                .filteredOn(TlsOptions::asksForClientCertificate)
                .extracting(TlsOptions::name)
                .containsExactly("byFiles@file", "byType@file");
        assertThat(options.values())
                .filteredOn(TlsOptions::sniStrict)
                .extracting(TlsOptions::name)
                .containsExactly("default");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            a.toml ; own = { rule = "Host(`app.example.org`)",
            a.yaml ; http: {routers: {a: {rule: "Host(`app.example.org`)", rule: again}}}
            a.yaml ; rule: >-|  Host(`app.example.org`)|{{ end }}
            a.yaml ; rule: "Host(`app.{{ env "DOMAIN" }}`)"|middlewares: [login]
            a.yaml ; rule: "Host(`app.{{ env `DOMAIN` }}`)"|middlewares: [login]
            """)
    void anUnreadableFileProtectsTheHostsThatItsRulesMayName(String name, String text) {
        TraefikConfig config =
                FileConfigParser.read(name, "# rule: Host(`other.example.org`)\n" + text.replace('|', '\n'));

        assertThat(config.unreadableFiles()).containsExactly(name);
        assertThat(config.http().routers().values())
                .allMatch(router -> router.middlewares().equals(List.of(FileConfigParser.UNSEEN)))
                .map(router -> Rule.readOrGuess(router.ruleText()))
                .anyMatch(rule -> rule.mayTake("app.example.org"))
                .noneMatch(rule -> rule.mayTake("other.example.org"));
    }

    @Test
    void ofTwoFilesTheFirstDefinesAName() {
        TraefikConfig both = Configs.file("http: {middlewares: {a: {compress: {}}}}")
                .with(Configs.file("http: {middlewares: {a: {basicAuth: {}}, b: {stripPrefix: {}, basicAuth: {}}}}"));

        assertThat(both.http().middlewares().values())
                .extracting(Middleware::type)
                .containsExactly("compress", "unknown");
    }

    @Test
    void labelsAreReadLikeAFileOfTheDockerProvider() {
        TraefikConfig config = LabelConfigParser.read(Map.of(
                "Traefik.HTTP.routers.app.rule", "Host(`a.org`, `b.org`)",
                "traefik.http.routers.app.tls", "true",
                "traefik.http.routers.app.middlewares", "login, zip@file",
                "traefik.http.middlewares.login.basicauth.users", "me:secret"));
        Router router = config.http().routers().get("app@docker");

        assertThat(router.rule().orElseThrow().hosts()).containsExactly("a.org", "b.org");
        assertThat(router.tlsOptions()).contains("default");
        assertThat(router.middlewares()).containsExactly("login@docker", "zip@file");
        assertThat(config.http().middlewares().get("login@docker").type()).isEqualTo("basicauth");
        assertThat(config.toString()).doesNotContain("secret");
    }
}
