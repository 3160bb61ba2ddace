package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.catchAll;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.restricted;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which requests node1 gives to another node's pattern for all of example.org, whose priority is 50. */
class HostPatternExclusionsTest {
    private static final ClaimedHost PATTERN = new ClaimedHost("*.example.org");

    @TempDir
    Path directory;

    private String services = "";

    private boolean takes(String host, String path, Report... reports) throws ConfigurationException {
        ConfigWithDiscoveredServices discovered = SharedServicesFixture.state(directory, services, reports);
        HostPatternExclusions exceptions = new HostPatternExclusions(
                HERE,
                discovered.input().routesByNode(),
                discovered.configured().registry(),
                discovered.shared().refused());
        String rule = HostPatterns.matcher(PATTERN).text();
        Rule narrowed = Rule.asWritten(exceptions
                .narrow(new HopConfig.Closed(PATTERN, rule, EntryPointScheme.HTTPS, 50))
                .rule());
        assertThat(narrowed.match("other.example.org", "/")).isEqualTo(Rule.Match.YES);
        return narrowed.match(host, path) == Rule.Match.YES;
    }

    @Test
    void anOpenNameRanksByItsPriority() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 49)))).isTrue();
        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 50)))).isFalse();
        assertThat(takes(SHOP + ".", "/", node3(label("shop", WHOLE, 52)))).isFalse();
    }

    @Test
    void anOpenNameFarAboveNeedsNoException() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 53)))).isTrue();
    }

    @Test
    void aStoppedCopyChangesNothingWhileAnotherRuns() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 5).gone(NOW)), node1(label("shop", WHOLE, 5))))
                .isTrue();
    }

    @Test
    void aServiceOfServicesYamlKeepsOnlyItsPaths() throws ConfigurationException {
        services = "http: {api.example.org: {hosts: [shop.example.org], paths: [/api], backends: ['node1:80']}}";

        assertThat(takes(SHOP, "/api/users", node3())).isFalse();
        assertThat(takes(SHOP, "/apiary", node3())).isTrue();
    }

    @Test
    void aProtectedPathIsLeftOutAtAnyPriorityAndTheRestOfItsHostIsNot() throws ConfigurationException {
        Report report = node3(restricted(label("admin", ADMIN, 5), "an allowlist"));

        assertThat(takes(SHOP, "/admin", report)).isFalse();
        assertThat(takes(SHOP, "/", report)).isTrue();
    }

    @Test
    void aStoppedNameIsLeftOut() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 5).gone(NOW)))).isFalse();
    }

    @Test
    void aRefusedNameIsLeftOut() throws ConfigurationException {
        services = "http: {shop.example.org: {nodes: [node2]}}";

        assertThat(takes(SHOP, "/", node3(label("shop", WHOLE, 5)))).isFalse();
    }

    @Test
    void aLocalOnlyNameIsLeftOutWhicheverNodeHasIt() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3().keeping(kept("", 5)))).isFalse();
        assertThat(takes(SHOP, "/", node1().keeping(kept(WHOLE, 5)))).isFalse();
    }

    @Test
    void aPassthroughNameIsLeftOut() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3().withTcpRouter())).isFalse();
    }

    @Test
    void theNamesThatServicesYamlServesOrKeepsLocalAreLeftOutWithoutAContainer() throws ConfigurationException {
        services = """
                discovery: {names: ["!logs.example.org", "!*.lan.example.org"]}
                http: {wiki.example.org: {backends: ["node1:80"]}, "*.s3.example.org": {backends: ["node1:81"]},
                  "admin.*.org": {backends: ["node1:82"]}}
                """;

        for (String name : List.of("logs", "a.b.lan", "wiki", "bucket.s3", "admin")) {
            assertThat(takes(name + ".example.org", "/", node3())).as(name).isFalse();
        }
    }

    @Test
    void aDeeperPatternThatIsNotSharedIsLeftOutAtAnyPriority() throws ConfigurationException {
        Report report = node3().catching(catchAll("Host(`*.lan.example.org`)", 5));

        assertThat(takes("nas.lan.example.org", "/", report)).isFalse();
    }

    @Test
    void aPatternThatIsNotUnderstoodRanksByItsPriority() throws ConfigurationException {
        String rule = "HostRegexp(`^traefik[.]`)";

        assertThat(takes("traefik.example.org", "/", node3().catching(catchAll(rule, 60))))
                .isFalse();
        assertThat(takes("traefik.example.org", "/", node3().catching(catchAll(rule, 40))))
                .isTrue();
    }

    @Test
    void aHostThatACatchAllNamesRanksByItsPriority() throws ConfigurationException {
        assertThat(takes(SHOP, "/", namingTheShopBeside("HostRegexp(`.+`)", 1))).isTrue();
        assertThat(takes(SHOP, "/", namingTheShopBeside("HostRegexp(`.+`)", 60)))
                .isFalse();
        assertThat(takes(SHOP, "/", namingTheShopBeside("HostRegexp(`^shop-`)", 1)))
                .isFalse();
    }

    private static Report namingTheShopBeside(String matcher, int priority) {
        WildcardRouter wildcard = catchAll(WHOLE + " || " + matcher, priority);
        return node3().catching(wildcard)
                .keeping(wildcard.at(new ClaimedHost(SHOP)).orElseThrow());
    }

    @Test
    void anotherNodesCatchAllTakesNothingAway() throws ConfigurationException {
        assertThat(takes(SHOP, "/", node3().catching(catchAll(60)))).isTrue();
    }
}
