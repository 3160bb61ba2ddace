package org.bolabaden.outrider.features.outputs.traefik.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.traefik.Renderings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What one release of Traefik takes makes another drop every file of the provider. */
class VersionsTest {
    private static final String SERVICE = "http: {services: {s: {%s}}}";
    private static final String BALANCER = "http: {services: {s: {loadBalancer: {%s, servers: [{url: 'http://a'}]}}}}";
    private static final String MIDDLEWARE = "http: {middlewares: {m: {%s}}}";

    private static List<String> errors(String version, String text, List<String> validate, String input) {
        Template template = Templates.of(input, Path.of("traefik", "out.yaml"), validate, List.of());
        return new DynamicConfigurationCheck(
                        () -> new TraefikDialect(TraefikVersion.parse(version).orElseThrow(), false), Set::of)
                .errors(List.of(new CandidateOutput(template, Path.of("traefik", ".x"), text)));
    }

    private static List<String> errors(String version, String text) {
        return errors(version, text, List.of(), "my.tmpl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.3.7  | 3.4.0  | balancer   | strategy: p2c
        3.5.6  | 3.6.0  | balancer   | strategy: leasttime
        3.5.6  | 3.6.0  | balancer   | passiveHealthCheck: {maxFailedAttempts: 5}
        3.4.5  | 3.5.0  | balancer   | healthCheck: {path: /, unhealthyInterval: 1s}
        3.2.5  | 3.3.0  | balancer   | sticky: {cookie: {path: /}}
        3.6.24 | 3.7.0  | service    | failover: {service: a@docker, fallback: b@docker, errors: {status: ['500']}}
        3.6.24 | 3.7.0  | service    | middlewares: [a@docker], loadBalancer: {servers: [{url: 'http://a'}]}
        3.6.24 | 3.7.0  | middleware | retry: {attempts: 2, status: ['503']}
        3.6.24 | 3.7.0  | middleware | encodedCharacters: {allowEncodedSlash: true}
        3.6.8  | 3.6.9  | middleware | forwardAuth: {address: 'http://a', maxResponseBodySize: 1000}
        3.0.4  | 3.1.0  | middleware | headers: {contentSecurityPolicyReportOnly: x}
        3.7.9  | 3.8.0  | middleware | tap: {request: {service: a@docker}}
        """)
    void aKeyIsRefusedForTheReleaseBeforeItAndTakenSince(String before, String since, String where, String keys) {
        String text = switch (where) {
            case "balancer" -> BALANCER.formatted(keys);
            case "service" -> SERVICE.formatted(keys);
            default -> MIDDLEWARE.formatted(keys);
        };

        assertThat(errors(before, text)).hasSize(1);
        assertThat(errors(since, text)).isEmpty();
    }

    @Test
    void aKeyThatCameLaterIsToldWithItsRelease() {
        assertThat(errors("3.3.7", BALANCER.formatted("strategy: p2c")))
                .containsExactly("traefik/out.yaml:1: unknown key 'strategy' in http.services.s.loadBalancer:"
                        + " this key needs Traefik 3.4.0, but this node runs 3.3.7");
    }

    @Test
    void ofAnUnknownTraefikWhat36KnowsIsTaken() {
        Template template = Templates.of("my.tmpl", Path.of("traefik", "out.yaml"));
        String text = BALANCER.formatted("strategy: leasttime");

        assertThat(new DynamicConfigurationCheck(() -> TraefikDialect.USUAL, Set::of)
                        .errors(List.of(new CandidateOutput(template, Path.of("traefik", ".x"), text))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.0.0", "3.1", "3.2", "3.3.7", "3.4.0", "3.5", "3.6.23", "3.7.9", "3.8.0"})
    void whatTheBuiltInTemplateWritesEveryReleaseTakes(String version) {
        String text = Renderings.on("node1.example.org")
                .passiveChecks()
                .version(version)
                .with(Renderings.service("app.example.org")
                        .balance(BalanceAlgorithm.LEASTCONN)
                        .local(80)
                        .peer(81)
                        .edge("https://app.node2.example.org"))
                .text();

        assertThat(errors(version, text)).isEmpty();
        assertThat(text.contains("strategy: \"p2c\""))
                .isEqualTo(TraefikVersion.parse(version).orElseThrow().minor() >= 4);
        assertThat(text.contains("passiveHealthCheck"))
                .isEqualTo(TraefikVersion.parse(version).orElseThrow().minor() >= 6);
    }

    @Test
    void aValidateCommandJudgesTheUsersTemplateInOurPlace() {
        String text = MIDDLEWARE.formatted("ofTomorrow: {a: b}");

        assertThat(errors("3.6", text)).hasSize(1);
        assertThat(errors("3.6", text, List.of("true"), "my.tmpl")).isEmpty();
        assertThat(errors("3.6", text, List.of("true"), "builtin:traefik-http")).hasSize(1);
    }
}
