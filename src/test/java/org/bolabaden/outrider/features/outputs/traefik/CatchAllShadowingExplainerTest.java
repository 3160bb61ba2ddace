package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of a catch-all from the files alone. {@link BesideRoutersTest} asks a real Traefik. */
class CatchAllShadowingExplainerTest {
    private static final String CATCH_ALL =
            "    rest: {service: noop@internal, rule: 'Host(`a-long-name-of-a-node.example.org`) || HostRegexp(`^(.+)$`)', %s}\n";
    private static final String ROUTERS = "http:\n  routers:\n";

    @TempDir
    Path directory;

    private String template;
    private String settings = "";
    private String site = "";
    private String rendered;

    @BeforeEach
    void aCopy() throws Exception {
        template = Renderer.source("builtin:traefik-http");
    }

    private List<Cause> beside(String usersFile) throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("dynamic")).resolve("own.yaml"), usersFile);
        Files.writeString(directory.resolve("http.tmpl"), template);
        Files.writeString(
                directory.resolve("services.yaml"), "http: {app.example.org: {" + site + "backends: [node2:80]}}");
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "node: node1\nstate_dir: state\ntemplates: [{input: http.tmpl, output: dynamic/ours.yaml}]\n"
                        + settings);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings node = configDirectory.settings();
        Registry registry = configDirectory.registry(node);
        Plan plan = Plans.allUp(registry);
        LiveRouterPlanner routerPlanner = LiveRouterPlanner.readOnce(node, registry);
        Template only = node.templates().getFirst();
        rendered = new Renderer()
                .render(
                        only.input(),
                        TemplateModelBuilder.of(node, "1", plan, routerPlanner).apply(only));
        Files.writeString(only.output(), rendered);
        return routerPlanner.catchAlls(node, registry.services().values());
    }

    private static void assertTaken(List<Cause> causes, String remedy) {
        assertThat(causes).singleElement().satisfies(cause -> {
            assertThat(cause.down()).containsExactly("app.example.org");
            assertThat(cause.next()).contains("'priority: 1'", remedy);
        });
    }

    @Test
    void anEditedCopyIsLiftedLikeTheBuiltInTemplate() throws Exception {
        template = "# mine\n" + template.replace("attempts: 8", "attempts: 3");

        assertThat(beside(ROUTERS + CATCH_ALL.formatted("priority: 0"))).isEmpty();
        assertThat(rendered).contains("priority: 66");
    }

    @Test
    void aPriorityThatTheUserChoseIsKeptAndNamed() throws Exception {
        assertTaken(beside(ROUTERS + CATCH_ALL.formatted("priority: 100")), "own.yaml:3");
    }

    @Test
    void aSiteIsNotLiftedPastAnotherRouter() throws Exception {
        String login =
                "    admin: {rule: 'PathPrefix(`/admin`)', priority: 50, service: a, middlewares: [auth], tls: {}}\n";

        assertTaken(beside(ROUTERS + login + CATCH_ALL.formatted("priority: 0")), "own.yaml:4");
    }

    @Test
    void aWildcardIsNotLifted() throws Exception {
        site = "aliases: ['*.app.example.org'], ";

        assertTaken(beside(ROUTERS + CATCH_ALL.formatted("priority: 0")), "own.yaml:3");
    }

    @Test
    void aRedirectionAtOneEntryPointKeepsItsPlace() throws Exception {
        assertThat(beside(ROUTERS + CATCH_ALL.formatted("entryPoints: [web], middlewares: [https]")
                        + "  middlewares: {https: {redirectScheme: {scheme: https}}}"))
                .isEmpty();
        assertThat(rendered).containsOnlyOnce("priority:").contains("priority: -");
    }

    @Test
    void aSiteIsNotLiftedWhereUnseenLabelsMayServe() throws Exception {
        settings = "traefik: {https_entrypoint: websecure}";

        assertThat(beside(ROUTERS + CATCH_ALL.formatted("priority: 0")))
                .singleElement()
                .extracting(Cause::title)
                .asString()
                .contains("may take");
        assertThat(rendered).containsOnlyOnce("priority:").contains("priority: -");
    }

    @Test
    void aCatchAllThatWasPastedIntoACopyIsNamedThere() throws Exception {
        template = template.replace(
                ROUTERS, ROUTERS + CATCH_ALL.formatted("priority: 0").replace("{", "{ "));

        assertTaken(beside(""), "http.tmpl:");
    }

    @Test
    void theUsersOwnTemplateIsJudgedByWhatItRenders() throws Exception {
        template = ROUTERS + "{#for s in http}\n    app: { rule: 'Host(`{s.name}`)', service: a }\n{/for}";

        assertTaken(beside(ROUTERS + CATCH_ALL.formatted("priority: 0")), "own.yaml:3");
        assertThat(beside(ROUTERS + CATCH_ALL.formatted("priority: 1"))).isEmpty();
    }

    @Test
    void aTemplateWithoutARouterForTheSiteIsNamedToo() throws Exception {
        template = ROUTERS + CATCH_ALL.formatted("priority: 0").replace("{", "{ ");

        assertTaken(beside(""), "defines no router for app.example.org");
    }
}
