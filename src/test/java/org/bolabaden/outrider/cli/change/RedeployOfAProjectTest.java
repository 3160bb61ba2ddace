package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bolabaden.outrider.cli.change.ProjectContainers.container;
import static org.bolabaden.outrider.cli.change.ProjectContainers.service;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a redeploy covers of a project with pages, an API, an admin site and a database, and what it only names. */
class RedeployOfAProjectTest {

    private static final DrainsLeftByFailedRedeploys NONE = new DrainsLeftByFailedRedeploys(List.of());
    private static final String SHOP = "shop.example.org";

    private final List<Container> running = List.of(
            container("shop", "pages", List.of(port(9091)), "traefik.http.routers.metrics.rule=Host(`metrics.local`)"),
            container(
                    "shop",
                    "api",
                    List.of(),
                    "traefik.tcp.routers.mqtt.rule=HostSNI(`mqtt.example.org`)",
                    "traefik.http.routers.api.rule=Host(`shop.example.org`)",
                    "traefik.http.routers.api.entrypoints=web, websecure",
                    "traefik.http.routers.inner.rule=Host(`shop.example.org`)",
                    "traefik.http.routers.inner.entrypoints=office",
                    "traefik.http.routers.mtls.rule=Host(`partners.example.org`)"),
            container("shop", "db", List.of(port(15432))),
            container("forum", "web", List.of()));
    private final List<ServiceJson.Service> services = List.of(
            service(SHOP, "Host(`shop.example.org`)", 443, "shop-pages-1"),
            service("admin.example.org", "Host(`admin.example.org`)", 443, "shop-pages-1"),
            service(SHOP + "_shop-api", "Host(`shop.example.org`) && PathPrefix(`/api`)", 443, "shop-api-1"),
            service(SHOP + "_forum", "Host(`shop.example.org`) && PathPrefix(`/forum`)", 443, "forum-web-1"),
            service("listed-db", "", 15432));

    private static Container.Port port(int published) {
        return new Container.Port(80, published, "", false);
    }

    private String covered(String name) throws IOException {
        RedeployAffectedBackends target = RedeployAffectedBackends.find(name, services, List.of(), NONE)
                .withWholeContainers(running, services, NONE);
        return target.titles(target.names());
    }

    @Test
    void withoutANameItIsEachRouteAndPortOfTheProject() throws IOException {
        RedeployAffectedBackends target = RedeployAffectedBackends.ofProject("shop", running, services, NONE);

        assertThat(target.titles(target.names()))
                .isEqualTo("shop.example.org, admin.example.org, shop.example.org/api, listed-db");
    }

    @Test
    void aSiteCoversAllRoutesOfItsContainersButNoOtherProjectsPath() throws IOException {
        assertThat(covered(SHOP)).isEqualTo("shop.example.org, admin.example.org, shop.example.org/api");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.example.org/api", "https://SHOP.example.org/api/orders", "shop.example.org_shop-api"})
    void aPathNamesItsOwnContainer(String name) throws IOException {
        assertThat(covered(name)).isEqualTo("shop.example.org/api");
    }

    @Test
    void aProjectWithoutSitesNeedsNoRedeploy() {
        assertThatThrownBy(() -> RedeployAffectedBackends.ofProject("backup", running, services, NONE))
                .hasMessageEndingWith("run your command without redeploy");
    }

    @Test
    void whatCannotBeHeldIsNamedAndSoAreTheSitesWhoseAuthServerItIs() throws IOException {
        RedeployExposure exposure = new RedeployExposure(
                RedeployAffectedBackends.ofProject("shop", running, services, NONE),
                running.subList(0, 3),
                List.of(
                        new DiscoveredRoutesJson.Home("metrics@docker", "", ""),
                        new DiscoveredRoutesJson.Home("mqtt@docker", "", ""),
                        new DiscoveredRoutesJson.Home("metrics@file", "", "")),
                List.of("web", "websecure"),
                Map.of(
                        "wiki.example.org", Set.of("10.8.0.1:9091"),
                        "git.example.org", Set.of("admin.example.org:443"),
                        "blog.example.org", Set.of("10.8.0.1:4181")));

        assertThat(exposure.ofService("listed-db", "").containers()).containsExactly("shop-db-1");
        assertThat(exposure.besideTheServices())
                .map(RedeployExposure.Unheld::sentence)
                .containsExactly(
                        "the requests of the local-only router metrics@docker cannot be held; they fail while shop-pages-1 is replaced",
                        "the connections to the published port 9091 cannot be held; they fail while shop-pages-1 is replaced",
                        "the logins of wiki.example.org cannot be held; they fail while shop-pages-1 is replaced",
                        "the connections of the HTTP router inner cannot be held; they fail while shop-api-1 is replaced",
                        "the connections of the HTTP router mtls cannot be held; they fail while shop-api-1 is replaced",
                        "the connections of the TCP router mqtt cannot be held; they fail while shop-api-1 is replaced");
    }
}
