package org.bolabaden.outrider.features.fleet.docker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelSpellChecker;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers of whose labels Traefik has made no router, beside a wiki that it serves. */
class DroppedRoutersTest {
    private static final String ENABLED = "traefik.enable=true";
    private static final String RULE = "traefik.http.routers.shop.rule=Host(`shop.example.org`)";
    private static final List<Container.Port> EXPOSED = List.of(new Container.Port(80, 0, "", false));
    private static final Container WIKI =
            container("wiki", ENABLED, "traefik.http.routers.wiki.rule=Host(`wiki.example.org`)");

    private static Container container(String name, String... labels) {
        return container(name, EXPOSED, Container.Health.READY, labels);
    }

    private static Container container(
            String name, List<Container.Port> ports, Container.Health health, String... labels) {
        Map<String, String> all = Stream.of(labels)
                .map(label -> label.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        return new Container(name, name, "image", all, ports, false, Optional.empty(), Optional.empty(), health);
    }

    private static List<SiteRequestPathFault> faults(List<Container> served, Container... dropped) {
        TraefikConfig traefik = served.stream()
                .map(one -> LabelConfigParser.read(one.labels()))
                .reduce(TraefikConfig.EMPTY, TraefikConfig::with);
        List<Container> running =
                Stream.concat(served.stream(), Stream.of(dropped)).toList();
        return new DroppedRouters(new NodeName("alder"), running, traefik).all();
    }

    private static String told(Container dropped) {
        List<SiteRequestPathFault> faults = faults(List.of(WIKI), dropped);
        assertThat(faults).map(SiteRequestPathFault::host).containsExactly("shop.example.org");
        assertThat(faults.getFirst().fault().outage()).isTrue();
        return faults.getFirst().fault().why() + ". "
                + faults.getFirst().fault().next();
    }

    @Test
    void containersThatAreServedSwitchedOffOrStillStartingHaveNoFault() {
        assertThat(faults(
                        List.of(WIKI),
                        container("database"),
                        container("off", "traefik.enable=false", RULE),
                        container("elsewhere", ENABLED, "outrider.enable=false", RULE),
                        container("starting", EXPOSED, Container.Health.STARTING, ENABLED, RULE)))
                .isEmpty();
    }

    @Test
    void aMissingEnableIsBlamedOnlyIfTraefikSeemsToNeedIt() {
        Container shop = container("shop", RULE);
        Container exposedByDefault = container("blog", "traefik.http.routers.blog.rule=Host(`blog.example.org`)");

        assertThat(told(shop)).contains("Set the label 'traefik.enable=true'.");
        assertThat(faults(List.of(exposedByDefault), shop).getFirst().fault().next())
                .contains("Search Traefik's log for shop");
    }

    @ParameterizedTest
    @CsvSource({
        "traefik.enabled, traefik.enable",
        "traefik.http.services.shop.server.port, traefik.http.services.shop.loadbalancer.server.port",
        "traefik.http.services.shop.loadbalancer.port, traefik.http.services.shop.loadbalancer.server.port",
        "traefik.http.services.shop.loadbalancer.servers.port, traefik.http.services.shop.loadbalancer.server.port",
        "traefik.http.routers.shop.entrypoint, traefik.http.routers.shop.entrypoints",
        "traefik.http.routers.shop.certresolver, traefik.http.routers.shop.tls.certresolver",
        "traefik.https.routers.shop.tls, traefik.http.routers.shop.tls",
        "traefik.http.middleware.Login.basicAuth.users, traefik.http.middlewares.Login.basicAuth.users"
    })
    void aMisspeltLabelIsCorrectedWithoutItsValue(String written, String meant) {
        assertThat(told(container("shop", ENABLED, RULE, written + "=hunter2")))
                .contains("Rename the label '" + written + "' to '" + meant + "'.")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "traefik.http.routers.shop.tls.domains[0].main",
        "traefik.http.routers.shop.TLS",
        "traefik.tcp.services.shop.loadbalancer.server.port",
        "traefik.http.middlewares.a.plugin.any.thing[1].at.all",
        "traefik.http.middlewares.a.headers.customrequestheaders.X-Any"
    })
    void aLabelThatTraefikKnowsStaysAsItIs(String label) {
        assertThat(LabelSpellChecker.known(label)).contains(label);
    }

    @Test
    void aMisspeltRuleStillAsksForItsHost() {
        assertThat(told(container("shop", ENABLED, "treafik.http.router.shop.rule=Host(`shop.example.org`)")))
                .contains("to 'traefik.http.routers.shop.rule'");
    }

    @Test
    void aLabelThatIsLikeNoKnownOneIsNamed() {
        assertThat(told(container("shop", ENABLED, RULE, "traefik.http.routers.shop.colour=red")))
                .contains("Remove the label 'traefik.http.routers.shop.colour'");
    }

    @Test
    void aContainerWithoutAPortGetsTheLabelForIt() {
        assertThat(told(container("shop", List.of(), Container.Health.READY, ENABLED, RULE, "traefik.port=3000")))
                .contains("exposes no port", "'traefik.http.services.shop.loadbalancer.server.port=3000'");
    }

    @Test
    void aRouterAmongSeveralServicesGetsItsNamesake() {
        String port = "traefik.http.services.%s.loadbalancer.server.port=80";

        assertThat(told(container("shop", ENABLED, RULE, port.formatted("admin"), port.formatted("shop"))))
                .contains("has the services admin, shop", "'traefik.http.routers.shop.service=shop'");
    }

    @Test
    void aCopiedRouterNameIsOneFaultOfBothHosts() {
        List<SiteRequestPathFault> faults = faults(
                List.of(WIKI),
                container("shop", ENABLED, RULE),
                container("till", ENABLED, "traefik.http.routers.shop.rule=Host(`till.example.org`)"));

        assertThat(faults).map(SiteRequestPathFault::host).containsExactly("shop.example.org", "till.example.org");
        assertThat(faults.stream().map(fault -> fault.fault().next()).distinct())
                .containsExactly("In the labels of till, replace '.routers.shop.' by '.routers.till.'.");
    }

    @Test
    void aLabelOfTraefik1CountsOnlyWhileNoRouterServesItsHost() {
        String old = "traefik.frontend.rule=Host:shop.example.org";

        assertThat(told(container("shop", ENABLED, old))).contains("Traefik 1", "Set the label '" + RULE + "'.");
        assertThat(faults(List.of(container("store", ENABLED, RULE, old)))).isEmpty();
    }

    @Test
    void dockersVerdictComesBeforeTheLabels() {
        assertThat(told(container("shop", EXPOSED, Container.Health.UNHEALTHY, ENABLED, RULE)))
                .contains("Docker calls shop unhealthy");
        assertThat(told(container("shop", List.of(), Container.Health.RESTARTING, ENABLED, RULE)))
                .contains("'docker logs shop'");
    }

    @Test
    void ifNoContainerHasARouterTheProviderIsBlamed() {
        assertThat(faults(List.of(), WIKI).getFirst().fault().next()).contains("Its Docker provider must be on");
    }
}
