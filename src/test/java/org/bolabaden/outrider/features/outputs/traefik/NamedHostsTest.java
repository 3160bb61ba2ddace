package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.CachePolicy;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigurationCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which hosts Outrider's routers name to Traefik. One is discovered on another node, and one stands in services.yaml.
 */
class NamedHostsTest {
    private static final String FAR = "far.example.org";
    private static final String APP = "app.example.org";
    private static final String DIRECT = "app.node1.example.org";

    private static Renderings beside(String entryPointTls, String http, String tcp) {
        return beside("unknown", entryPointTls, http, tcp);
    }

    private static Renderings beside(String release, String entryPointTls, String http, String tcp) {
        TraefikConfig api = Configs.api(
                        "[{name: websecure, address: ':443', http: {tls: {%s}}}]".formatted(entryPointTls),
                        Configs.lists(routers(http), "[]", "[]"),
                        Configs.lists(routers(tcp), "[]", "[]"))
                .withTlsOptionsOf(Configs.file("tls: {options: {modern: {minVersion: VersionTLS13}}}"));
        return Renderings.on("node1.example.org")
                .with(DiscoveredServices.of(FAR)
                        .at("node2", "https://10.8.0.2")
                        .inheritingTls()
                        .build())
                .with(Renderings.service(APP)
                        .cache(CachePolicy.Scope.STATIC, Duration.ofMinutes(1))
                        .local(80))
                .beside(UserTraefikConfiguration.of(
                        api, TraefikVersion.parse(release), NodeSettings.Traefik.DEFAULT, true));
    }

    private static String routers(String keys) {
        return keys.isEmpty()
                ? "[]"
                : "[{name: theirs@docker, entryPoints: [websecure], service: noop@internal, " + keys + "}]";
    }

    private static Map<String, Router> routers(Renderings renderings) {
        String text = renderings.text();
        NodeSettings.Template template = Templates.of("builtin:traefik-http", Path.of("nowhere", "out.yaml"));
        assertThat(new DynamicConfigurationCheck()
                        .errors(List.of(new CandidateOutput(template, Path.of("nowhere", ".x"), text))))
                .as(text)
                .isEmpty();
        return Configs.file(text).http().routers();
    }

    private static Stream<String> named(Renderings renderings) {
        return routers(renderings).values().stream()
                .flatMap(router -> HostToRegexpRewriter.in(router.ruleText()).stream())
                .distinct();
    }

    @Test
    void usuallyNoRouterNamesARealHostAndEachKeepsItsRank() {
        assertThat(named(beside("", "", ""))).isNotEmpty().allMatch(host -> host.endsWith(".invalid"));

        Map<String, Router> byName = routers(beside("options: modern@file", "", ""));
        routers(beside("", "", "")).forEach((name, router) -> {
            assertThat(router.priority()).as(name).isEqualTo(byName.get(name).priority());
            assertThat(router.rule()).as(name).isEqualTo(byName.get(name).rule());
        });
    }

    @Test
    void theEntryPointsOptionsNeedTheNames() {
        assertThat(named(beside("options: modern@file", "", ""))).contains(FAR, APP, DIRECT);
    }

    @ParameterizedTest
    @CsvSource({"HostSNI(`*`), true", "HostSNIRegexp(`^(far|app)[.]`), true", "HostSNI(`mail.example.org`), false"})
    void aTcpRouterGetsNoHostThatItWouldNotGetBesideALabel(String rule, boolean needsNames) {
        Stream<String> named = named(beside("", "", "rule: '" + rule + "', tls: {passthrough: true}"));

        assertThat(named.filter(List.of(FAR, APP, DIRECT)::contains)).hasSize(needsNames ? 3 : 0);
    }

    @Test
    void aHostWithOtherOptionsOfTheUsersIsNeverNamedEvenIfTheirRouterIsBroken() {
        String theirs =
                "rule: 'Host(`%s`) || Host(`%s`)', tls: {options: cards@file}, status: disabled".formatted(FAR, DIRECT);

        assertThat(named(beside("", theirs, "rule: 'HostSNI(`*`)', tls: {}")))
                .contains(APP)
                .doesNotContain(FAR, DIRECT);
    }

    @ParameterizedTest
    @CsvSource({"certResolver: le, '', ''", "certResolver: le, websecure, le"})
    void aResolverOrdersForEachHostAndForNoPlaceholder(String entryPointTls, String entryPoint, String resolver) {
        Renderings renderings = beside(entryPointTls, "", "").entryPoints("", entryPoint, resolver);

        assertThat(routers(renderings).values().stream().flatMap(NamedHostsTest::ordered))
                .containsOnly(FAR, APP, DIRECT);
    }

    @ParameterizedTest
    @CsvSource({"options: modern@file, HostSNI(`a.org`)", "'', HostSNI(`*`)", "certResolver: le, HostSNI(`*`)"})
    void aNewerTraefikGetsEachNameWithAFinalDotAndEachRouterKeepsItsRank(String entryPointTls, String tcpRule) {
        String tcp = "rule: '" + tcpRule + "', tls: {passthrough: true}";
        Renderings newer = beside("3.7.13", entryPointTls, "", tcp);
        Renderings older = beside("3.7.1", entryPointTls, "", tcp);

        for (String host : List.of(FAR, APP, DIRECT)) {
            assertThat(newer.text()).contains("Host(`" + host + ".`)").doesNotContain("Host(`" + host + "`)");
            assertThat(HostToRegexpRewriter.hasRuleFor(host, newer.text())).isTrue();
            assertThat(older.text()).doesNotContain(host + ".`");
        }
        Map<String, Router> byName = routers(older);
        routers(newer)
                .forEach((name, router) -> assertThat(router.priority())
                        .as(name)
                        .isEqualTo(byName.get(name).priority()));
    }

    @Test
    void onlyADemandForClientCertificatesClosesALabelWithTheDefaultOptions() {
        String theirs = "rule: 'Host(`%s`) || Host(`%s`)', tls: {}".formatted(FAR, APP);
        Renderings harmless = beside("3.7.13", "options: modern@file", theirs, "");

        assertThat(named(harmless)).contains(APP).doesNotContain(FAR);
        assertThat(harmless.text()).doesNotContain(APP + ".`");
        assertThat(beside("3.7.13", "options: cards@file", theirs, "").text()).contains("Host(`" + APP + ".`)");
    }

    @ParameterizedTest
    @CsvSource({"3.7.1, newKey: true", "3.7.13, newKey: true", "3.7.13, certResolver: le"})
    void theOptionsOfALabelOnOnePathStayInForce(String release, String entryPointTls) {
        String theirs =
                "rule: '(Host(`%s`) || Host(`%s`)) && Path(`/x`)', tls: {options: cards@file}".formatted(FAR, APP);

        assertThat(named(beside(release, entryPointTls, theirs, ""))).doesNotContain(FAR, APP, FAR + ".", APP + ".");
    }

    @Test
    void aHostThatARuleOnlyLeavesOutGetsNoDot() {
        assertThat(HostToRegexpRewriter.withFinalDots(
                        "Host(`a.org`) && !((Host(`A.org`) || Host(`b.org`)) && Path(`/x`))"))
                .isEqualTo("Host(`a.org.`) && !((Host(`a.org.`) || HostRegexp(`^b[.]org[.]?$`)) && Path(`/x`))");
    }

    private static Stream<String> ordered(Router router) {
        TraefikConfigTree tls = router.definition().at("tls");
        if (tls.exists() && !tls.at("certResolver").exists()) {
            return Stream.empty();
        }
        return tls.at("domains").exists()
                ? tls.at("domains").items().stream()
                        .map(domain -> domain.at("main").text())
                : HostToRegexpRewriter.in(router.ruleText()).stream();
    }
}
