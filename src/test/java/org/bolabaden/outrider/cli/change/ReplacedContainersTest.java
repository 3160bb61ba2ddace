package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose health redeploy follows, for a route that Traefik's labels bring. */
class ReplacedContainersTest {
    @ParameterizedTest
    @CsvSource({
        "shop@docker,     store-web-1, store, traefik.http.routers.shop.rule,  true",
        "web-shop@docker, shop-web-1,  shop,  traefik.enable,                  true",
        "my-shop@docker,  my_shop,     '',    traefik.enable,                  true",
        "shop@docker,     blog-web-1,  blog,  traefik.http.routers.shop2.rule, false"
    })
    void itIsTheContainerThatHasTheRouter(String router, String name, String project, String label, boolean meant) {
        Container web = new Container(
                "web",
                name,
                "app",
                Map.of("com.docker.compose.project", project, label, "x"),
                List.of(),
                false,
                Optional.empty());
        ReplacedContainers replaced = new ReplacedContainers(
                Optional.empty(),
                new RedeployAffectedBackends(router, List.of(), List.of(router), List.of()),
                List.of("shop", "docker", "compose", "up", "web"),
                Optional.empty());

        assertThat(replaced.includes(web)).isEqualTo(meant);
    }
}
