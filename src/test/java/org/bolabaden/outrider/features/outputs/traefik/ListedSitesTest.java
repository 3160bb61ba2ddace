package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.warnings.SafeDefaults;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportsFile;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site of services.yaml is no way round access control that this node cannot see, or cannot enforce. */
class ListedSitesTest {
    private static final String HOST = "app.example.org";
    private static final String RULE = "Host(`" + HOST + "`)";
    private static final String ADMIN = RULE + " && PathPrefix(`/admin`)";
    private static final String TRAEFIK = "builtin:traefik-http";
    private static final String HAPROXY = "builtin:haproxy-http";
    private static final String CLOSED = "deny_status 503";
    private static final String AUTH = "forward_auth: {url: 'http://node1:9091/'}, ";

    @TempDir
    Path directory;

    private String site = "";
    private String backend = "node1:80";
    private String services = "";
    private String watcher = "";
    private String output = "traefik/ours.yaml";
    private String notes = "";
    private LiveRouterPlanner planner;
    private String structure = "";

    private String render(String template) throws Exception {
        Files.createDirectories(directory.resolve("traefik"));
        Files.writeString(
                directory.resolve("services.yaml"),
                "nodes: {node1: {}, node2: {}}\nhttp: {%s: {%sbackends: [%s]}}\n%s"
                        .formatted(HOST, site, backend, services));
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "node: node1\nstate_dir: .\ntemplates: [{input: '%s', output: %s}]\n%s"
                        .formatted(template, output, watcher));
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = files.settings();
        Registry registry = files.registry(settings);
        Plan plan = Plans.allUp(registry);
        planner = LiveRouterPlanner.readOnce(settings, registry);
        Template only = settings.templates().getFirst();
        TemplateModel model =
                TemplateModelBuilder.of(settings, "1", plan, planner).apply(only);
        notes = Stream.concat(SafeDefaults.closedIn(settings, registry).stream(), planner.closed().stream())
                .map(ClosedByDefault::line)
                .collect(Collectors.joining("\n"));
        structure = new Renderer().render(only.input(), TemplateModelBuilder.structureOf(model));
        return new Renderer().render(only.input(), model);
    }

    private List<Integer> priorities(String template) throws Exception {
        return FileConfigParser.read("ours.yaml", render(template)).http().routers().values().stream()
                .filter(router -> !router.name().startsWith(":"))
                .map(router -> router.priority() == 0 ? router.ruleText().length() : router.priority())
                .toList();
    }

    private void usersRouter(String rule, String more) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("traefik")).resolve("own.yaml"), """
                http:
                  routers: {own: {rule: "%s", service: noop@internal, %s}}
                  middlewares: {login: {basicAuth: {users: ["me:x"]}}, bans: {plugin: {bouncer: {}}},
                    oidc: {plugin: {oidc: {}}}, lan: {ipAllowList: {sourceRange: [10.0.0.0/8]}}}
                """.formatted(rule, more));
    }

    private void node2Protects(String... rules) throws IOException {
        NodeName node = new NodeName("node2");
        NodeReport report = new NodeReport(
                        node,
                        "1",
                        "1",
                        Instant.EPOCH,
                        Optional.empty(),
                        0,
                        Map.of(),
                        LocalDrains.NONE,
                        Map.of(),
                        Map.of())
                .withProtectedSites(new ProtectedSites(Map.of(HOST, List.of(rules))));
        PeerReportsFile.in(directory)
                .write(Peers.NONE.following(
                        Map.of(node, URI.create("http://node2:9180")), Map.of(node, report), false, Instant.EPOCH));
        backend = "node2:80";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "cache: 'static, 1m', ",
                "aliases: ['*.example.org'], ",
                "paths: [/api], ",
                "max_body: 1MB, ",
                "rate_limit: 5/1s, ",
                "allow: [10.0.0.0/8], ",
                "middlewares: [zip@docker], "
            })
    void withoutTheApiEveryRouterRanksBelowEveryLabel(String keys) throws Exception {
        site = keys;
        watcher = "traefik: {http_entrypoint: web, https_entrypoint: websecure}";

        assertThat(priorities(TRAEFIK)).isNotEmpty().allMatch(priority -> priority < -1_000);
        assertThat(render(TRAEFIK)).doesNotContain("app.node1.");
    }

    @Test
    void theRoutersStayAboveACatchAllOfTheUsersFiles() throws Exception {
        usersRouter("HostRegexp(`.+`)", "priority: 10");

        assertThat(priorities(TRAEFIK)).containsExactly(11);
    }

    @Test
    void aCopyOfTheTemplateThatWritesNoNegativePriorityGetsALowOne() throws Exception {
        Files.writeString(
                directory.resolve("copy.tmpl"), Renderer.source(TRAEFIK).replace("riority != 0", "riority > 0"));

        assertThat(priorities("copy.tmpl")).containsExactly(3);
    }

    @Test
    void aSiteThatIsDeclaredOpenKeepsItsPerNodeNameAndTiesWithNoLabel() throws Exception {
        site = "middlewares: [], ";

        assertThat(render(TRAEFIK)).contains("app.node1.example.org", "priority: " + (RULE.length() - 1));
    }

    @Test
    void aSitesOwnAuthenticationGivesWayToNoUnseenLabel() throws Exception {
        site = AUTH;

        assertThat(priorities(TRAEFIK)).containsExactly(RULE.length() + 1);
    }

    @Test
    void aMiddlewareForAllServicesDoesNotReplaceALogin() throws Exception {
        usersRouter(RULE, "middlewares: [login]");
        watcher = "traefik: {middlewares: [bans]}";

        assertThat(priorities(TRAEFIK)).isEmpty();
        assertThat(planner.protectedSites().byService()).isEqualTo(Map.of(HOST, List.of()));
    }

    @Test
    void thePeersAreToldOfProtectedPathsButOfNoSecret() throws Exception {
        usersRouter(ADMIN, "middlewares: [login]");
        render(TRAEFIK);
        assertThat(planner.protectedSites().byService()).isEqualTo(Map.of(HOST, List.of(ADMIN)));

        assertThat(SitesProtectedByPeers.arePortable(List.of(ADMIN + " && Header(`Key`, `secret`)")))
                .isFalse();
    }

    @Test
    void haproxyIsReloadedWhenAPeerBeginsToProtectASite() throws Exception {
        backend = "node2:80";
        render(HAPROXY);
        String open = structure;
        node2Protects();
        render(HAPROXY);

        assertThat(structure).isNotEqualTo(open);
    }

    @Test
    void aNodeWithoutABackendTellsOfItsLoginForAPathToo() throws Exception {
        backend = "node2:80";
        usersRouter(ADMIN, "middlewares: [login]");
        render(TRAEFIK);

        assertThat(planner.protectedSites().byService()).isEqualTo(Map.of(HOST, List.of(ADMIN)));
    }

    @Test
    void aNodeThatHasNeverSeenItsRoutersCallsItsSitesProtected() throws Exception {
        render(TRAEFIK);
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = files.settings();
        Registry registry = files.registry(settings);
        assertThat(LiveRouterPlanner.readOnce(settings, registry)
                        .protectedSites()
                        .byService())
                .containsOnlyKeys(HOST);

        SavedTraefikState.NOTHING.write(directory);
        assertThat(LiveRouterPlanner.readOnce(settings, registry).protectedSites())
                .isEqualTo(ProtectedSites.NONE);
    }

    @Test
    void aLoginOnAnotherNodeClosesTheSiteInEveryTemplate() throws Exception {
        Files.writeString(directory.resolve("own.tmpl"), "{#for service in http}{service.name}{/for}");
        assertThat(render("own.tmpl")).contains(HOST);
        assertThat(render(HAPROXY)).doesNotContain(CLOSED);

        node2Protects();

        assertThat(render("own.tmpl")).doesNotContain(HOST);
        assertThat(render(HAPROXY)).contains(CLOSED);
        assertThat(priorities(TRAEFIK)).isEmpty();
        assertThat(planner.closed())
                .singleElement()
                .extracting(ClosedByDefault::line)
                .asString()
                .contains("only by node2", "'middlewares: []'");
        assertThat(planner.protectedSites()).as("what it tells the others").isEqualTo(ProtectedSites.NONE);
    }

    @Test
    void aLoginHereHidesTheSiteFromTheUsersOwnTemplate() throws Exception {
        Files.writeString(directory.resolve("own.tmpl"), "{#for service in http}{service.name}{/for}");
        usersRouter(ADMIN, "middlewares: [login]");

        assertThat(render("own.tmpl")).doesNotContain(HOST);
        assertThat(notes).contains(HOST + " is left out of ", "'middlewares: []'");
    }

    @Test
    void protectedPathsOfAnotherNodeLeaveTraefikTheOthers() throws Exception {
        node2Protects(ADMIN);

        assertThat(render(TRAEFIK)).contains("&& !(" + ADMIN + ")");
        assertThat(render(HAPROXY)).contains(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"middlewares: [], ", AUTH})
    void servicesYamlDecidesOverALoginOnAnotherNode(String keys) throws Exception {
        node2Protects();
        site = keys;

        assertThat(priorities(TRAEFIK)).isNotEmpty();
        assertThat(render(HAPROXY)).doesNotContain(CLOSED);
    }

    /** That list is for middlewares that ignore the client's address, as most logins do. */
    @Test
    void haproxyClosesASiteWithMiddlewaresThatDiscoveryCallsHarmless() throws Exception {
        site = "middlewares: [login@file], ";
        services = "discovery: {harmless: [login]}";

        assertThat(render(HAPROXY)).contains(CLOSED);
        assertThat(notes).contains("HAProxy answers 503 for " + HOST, "basic_auth");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bans", "lan", "zip@docker"})
    void aSitesOtherMiddlewaresDoNotReplaceALoginHereOrOnAnotherNode(String middleware) throws Exception {
        site = "middlewares: [" + middleware + "], ";
        usersRouter("Host(`other.example.org`)", "");
        assertThat(priorities(TRAEFIK)).as("below an unseen label").isNotEmpty().allMatch(priority -> priority < 0);

        for (String login : List.of("login", "oidc")) {
            usersRouter(RULE, "middlewares: [" + login + "]");
            assertThat(priorities(TRAEFIK)).isEmpty();
            assertThat(planner.protectedSites().byService()).containsOnlyKeys(HOST);
        }

        usersRouter("Host(`other.example.org`)", "");
        node2Protects();
        assertThat(priorities(TRAEFIK)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"login", "oidc", "lan", "sso@docker"})
    void aSiteWithTheMiddlewareOfTheRouterIsServedByAllNodes(String middleware) throws Exception {
        site = "middlewares: [" + middleware + "], ";
        usersRouter(RULE, "middlewares: [" + middleware + "]");

        assertThat(priorities(TRAEFIK)).isNotEmpty();
        assertThat(planner.protectedSites()).isEqualTo(ProtectedSites.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            traefik/ours.yaml | middlewares: [login]  | routers.middlewares      | true
            traefik/ours.yaml | allow: [10.0.0.0/8]   | site.traefik.middlewares | true
            ours.cfg          | allow: [10.0.0.0/8]   | site.haproxy.rules       | true
            ours.cfg          | middlewares: [login]  | site.haproxy.rules       | false
            """)
    void anOwnTemplateSeesOnlyTheSitesWhoseAccessControlItWrites(
            String file, String keys, String written, boolean enforced) throws Exception {
        output = file;
        site = keys + ", ";
        Files.writeString(directory.resolve("own.tmpl"), "{#for service in http}{#include part /}{/for}");
        Path part = Files.writeString(directory.resolve("part.tmpl"), "{service.name}");
        assertThat(render("own.tmpl")).doesNotContain(HOST);
        assertThat(notes).contains(HOST + " is left out of ", written);

        Files.writeString(part, "{service.name} {service." + written + ".size}");
        assertThat(render("own.tmpl").contains(HOST)).isEqualTo(enforced);
        assertThat(notes.isEmpty()).isEqualTo(enforced);
    }
}
