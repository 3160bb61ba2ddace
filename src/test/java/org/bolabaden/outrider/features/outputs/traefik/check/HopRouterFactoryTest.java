package org.bolabaden.outrider.features.outputs.traefik.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.traefik.Renderings;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;
import org.junit.jupiter.api.Test;

/** The part of Traefik's file for names that labels gave to other nodes. */
class HopRouterFactoryTest {
    private static final String SHOP = "shop.example.org";

    /** What the text says, once our own check has passed it. */
    private static Table read(DiscoveredServices... services) {
        return read(Renderings.on("node1").entryPoints("web", "websecure", "le"), services);
    }

    private static Table read(Renderings renderings, DiscoveredServices... services) {
        for (DiscoveredServices service : services) {
            renderings.with(service.build());
        }
        String text = renderings.text();
        Template template = Templates.of("builtin:traefik-http", Path.of("nowhere", "out.yaml"));
        assertThat(new DynamicConfigurationCheck()
                        .errors(List.of(new CandidateOutput(template, Path.of("nowhere", ".x"), text))))
                .as(text)
                .isEmpty();
        return TraefikYamlReader.read(text, new ConfigFileErrors(template.output()))
                .flatMap(root -> root.table("http"))
                .orElseThrow();
    }

    private static Table part(Table http, String kind, String name) {
        return http.table(kind).flatMap(all -> all.table(name)).orElseThrow();
    }

    private static String text(Table table, String key) {
        return table.scalar(key).orElseThrow().text();
    }

    @Test
    void requestsGoOnWithOneHopMoreAndNoneGoesOnAfterTheSecond() {
        Table http = read(DiscoveredServices.of(SHOP).at("node2", "https://10.8.0.2"));

        assertThat(text(part(http, "routers", SHOP + ":again"), "rule")).contains("Header(`X-Outrider-Hop`, `1`)");
        assertThat(text(part(http, "routers", SHOP + ":absent"), "service")).isEqualTo("noop@internal");
        assertThat(text(part(http, "serversTransports", SHOP + ":edge"), "serverName"))
                .isEqualTo(SHOP);
    }

    @Test
    void aServiceThatOnlyThisNodeHadIsStillAFileThatTraefikTakes() {
        Table http = read(
                DiscoveredServices.of(SHOP).here("node1", "https://10.8.0.1").alsoPlain());

        assertThat(part(http, "services", SHOP).table("loadBalancer")).isPresent();
        assertThat(part(http, "routers", SHOP + ":http").get("tls")).isEmpty();
    }

    private static List<String> priorities(Predicate<Backend> passedOver, DiscoveredServices service) {
        Table http = read(Renderings.on("node1").passedOver(passedOver), service);
        return Stream.of(SHOP, SHOP + ":again", SHOP + ":absent")
                .map(router -> text(part(http, "routers", router), "priority"))
                .toList();
    }

    @Test
    void whileTheContainerHereIsSickOrDrainedClientsGoToAHealthyNodeAndChecksStillFindIt() {
        DiscoveredServices service =
                DiscoveredServices.of(SHOP).here("node1", "https://10.8.0.1").at("node2", "https://10.8.0.2");
        int label = "Host(`shop.example.org`)".length();
        String below = Integer.toString(label - 1);
        String above = Integer.toString(label + 1);

        assertThat(priorities(backend -> false, service)).containsExactly(below, below, below);
        assertThat(priorities(Backend::local, service)).containsExactly(above, above, below);
        assertThat(priorities(backend -> true, service)).containsExactly(below, below, below);
    }

    @Test
    void aBusyCopySharesOnlyRequestsWithoutAHopAndOnlyWhileItAndACopyServe() {
        DiscoveredServices service =
                DiscoveredServices.of(SHOP).here("node1", "https://10.8.0.1").at("node2", "https://10.8.0.2");
        Supplier<Renderings> busy = () -> Renderings.on("node1").version("3.6").sharing(SHOP, "https://10.8.0.1");
        Table http = read(busy.get(), service);
        Table router = part(http, "routers", SHOP + ":share");

        assertThat(text(router, "rule")).contains("!((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`))");
        assertThat(text(router, "priority")).isEqualTo(Integer.toString("Host(`shop.example.org`)".length() + 1));
        assertThat(busy.get().with(service.build()).text())
                .contains("strategy: \"p2c\"", "{url: \"https://10.8.0.1\"", "{url: \"https://10.8.0.2\"");
        assertThat(busy.get().passedOver(Backend::local).with(service.build()).text())
                .doesNotContain(":share");
        assertThat(busy.get().up(Backend::local).with(service.build()).text()).doesNotContain(":share");
    }

    /**
     * The label's allow list sees the forwarding node's address, and would admit every client that comes through that
     * node.
     */
    @Test
    void aNodeThatDoesNotKnowTheListOfALabelGetsNothingOfIt() {
        Table http = read(DiscoveredServices.of(SHOP)
                .here("node1", "https://10.8.0.1")
                .at("node2", "https://10.8.0.2")
                .allowing("10.8.0.0/24", "192.0.2.1"));
        String listed = "Header(`X-Outrider-List`, `10.8.0.0/24,192.0.2.1`)";

        assertThat(text(part(http, "routers", SHOP + ":unlisted"), "rule")).contains("!(" + listed);
        assertThat(text(part(http, "routers", SHOP + ":unlisted"), "service")).isEqualTo("noop@internal");
        assertThat(text(part(http, "routers", SHOP + ":again"), "rule")).contains(" && (" + listed);
        assertThat(part(http, "middlewares", ":hop1:" + SHOP)
                        .table("headers")
                        .flatMap(headers -> headers.table("customRequestHeaders")))
                .hasValueSatisfying(
                        set -> assertThat(text(set, "X-Outrider-List")).isEqualTo("10.8.0.0/24,192.0.2.1"));
    }

    @Test
    void whatItsLabelsAskForHoldsOnTheWayToo() {
        Table http = read(
                DiscoveredServices.of(SHOP)
                        .at("node2", "https://10.8.0.2")
                        .allowing("192.0.2.0/24", "10.8.0.0/24")
                        .sticky(),
                DiscoveredServices.of("grpc.example.org")
                        .at("node2", "https://10.8.0.2")
                        .http2());

        assertThat(part(http, "routers", SHOP).get("middlewares").orElseThrow())
                .hasToString(part(http, "routers", SHOP)
                        .get("middlewares")
                        .orElseThrow()
                        .toString())
                .asString()
                .contains(SHOP + ":allowed");
        assertThat(part(http, "serversTransports", "grpc.example.org:edge").get("disableHTTP2"))
                .isEmpty();
    }
}
