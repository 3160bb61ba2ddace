package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.FailedRelease;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson.Application;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Service;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which backends are taken out while a container is replaced. */
class RedeployAffectedBackendsTest {
    private final List<Service> services = List.of(
            service("shop.example.org", "node1", "node2"),
            service("shop.example.org_api", "node1"),
            service("blog.example.org", "node1", "node3"),
            service("wiki.example.org", "node2"),
            service("redis-main", "node1", "node2"));
    private final List<Application> applications = List.of(new Application(
            "store-web", List.of("api@docker", "shop@docker"), List.of("shop.example.org", "shop.example.org_api")));

    /** This node is node1. */
    private static Service service(String name, String... nodes) {
        StringBuilder backends = new StringBuilder();
        for (String node : nodes) {
            backends.append(backends.isEmpty() ? "" : ",")
                    .append("""
                    {"service": "%s", "backend": "%s:80", "node": "%s", "local": %b, "up": true, "state": "ready"}
                    """.formatted(name, node, node, node.equals("node1")));
        }
        try {
            return ApiJsonMapper.read(
                    new ObjectMapper().readTree("{\"name\": \"%s\", \"backends\": [%s]}".formatted(name, backends)),
                    Service.class);
        } catch (IOException wrong) {
            throw new AssertionError(wrong);
        }
    }

    private RedeployAffectedBackends find(String name) throws IOException {
        return RedeployAffectedBackends.find(name, services, applications, new DrainsLeftByFailedRedeploys(List.of()));
    }

    private List<String> taken(String name) throws IOException {
        return find(name).backends().stream().map(RedeployAffectedBackends::id).toList();
    }

    @Test
    void aContainerTakesAllServicesAlongThatItIsBehind() throws IOException {
        for (String name : List.of("shop", "SHOP.example.org", "api@docker", "store", "store-web")) {
            assertThat(taken(name)).containsExactly("shop.example.org/node1:80", "shop.example.org_api/node1:80");
        }
    }

    @Test
    void aServiceOfTheFileIsFoundByItsNameOrItsBeginning() throws IOException {
        assertThat(taken("blog")).containsExactly("blog.example.org/node1:80");
        assertThat(taken("redis-main")).containsExactly("redis-main/node1:80");
    }

    @Test
    void whatNobodyElseServesIsNamed() throws IOException {
        assertThat(find("shop").alone()).containsExactly("shop.example.org_api");
        assertThat(find("shop").others()).containsExactly("node2");
        assertThat(find("blog").alone()).isEmpty();
    }

    @Test
    void whatIsNotHereOrNotClearIsSaidWithWhatThereIs() {
        assertThatThrownBy(() -> find("wiki"))
                .hasMessageStartingWith("wiki.example.org does not run on this node but on node2: redeploy it there");
        assertThatThrownBy(() -> find("forum"))
                .hasMessageStartingWith("nothing on this node is called 'forum'; this node runs shop.example.org, ");
        assertThatThrownBy(() -> RedeployAffectedBackends.find(
                        "a",
                        List.of(service("a.example.org", "node1"), service("a.example.net", "node1")),
                        List.of(),
                        new DrainsLeftByFailedRedeploys(List.of())))
                .hasMessage("'a' is ambiguous, it matches a.example.org, a.example.net: name one of them");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store-web", "shop", "cart.example.org"})
    void aCrashedContainerIsFoundByTheDrainsThatItsRedeploymentLeft(String name) throws IOException {
        List<DrainsJson.Drain> drains = List.of(
                failed("shop", "node1", "store-web"),
                failed("cart", "node1", "store-web"),
                failed("shop", "node3", "store-web"),
                failed("blog", "node1", "blog"));
        List<Service> elsewhere = Stream.of("shop", "cart", "blog")
                .map(site -> service(site + ".example.org", "node2"))
                .toList();

        RedeployAffectedBackends target = RedeployAffectedBackends.find(
                name, elsewhere, List.of(), DrainsLeftByFailedRedeploys.of(drains, new NodeName("node1")));

        assertThat(target.services()).isEqualTo(elsewhere.subList(0, 2));
        assertThat(target.leftOut()).containsExactly("shop.example.org/node1:80", "cart.example.org/node1:80");
    }

    @Test
    void aClosedSiteWhoseBadReleaseLeftNoContainerIsFoundByTheNameThatWasTyped() throws IOException {
        List<DrainsJson.Drain> drains =
                List.of(closed("forum.example.org", failedRelease("board")), closed("blog.example.org", Map.of()));

        RedeployAffectedBackends target = RedeployAffectedBackends.find(
                "board", services, List.of(), DrainsLeftByFailedRedeploys.of(drains, new NodeName("node1")));

        assertThat(target.names()).containsExactly("forum.example.org");
        assertThat(ClosedSites.among(List.of("forum.example.org", "blog.example.org", "shop.example.org"), drains))
                .isEqualTo(new ClosedSites(List.of("blog.example.org"), List.of("forum.example.org")));
    }

    @Test
    void aSiteWhoseContainerIsBeingReplacedIsNotSaidToRunElsewhere() {
        assertThatThrownBy(() -> RedeployAffectedBackends.find(
                        "shop", List.of(), applications, new DrainsLeftByFailedRedeploys(List.of())))
                .hasMessageStartingWith("'shop' has no container now; wait for the redeploy");
    }

    @Test
    void aLocalOnlySiteIsToldWhyItCannotBeHeld() {
        List<DiscoveredRoutesJson.Home> routers =
                List.of(new DiscoveredRoutesJson.Home("logs@docker", "Host(`logs.example.org`)", "its label says so"));

        for (String name : List.of("logs", "logs@docker", "logs.example.org")) {
            assertThat(RedeployAffectedBackends.localOnly(name, routers).orElseThrow())
                    .contains("cannot be held", "its label says so");
        }
        assertThat(RedeployAffectedBackends.localOnly("example.org", routers)).isEmpty();
    }

    private static DrainsJson.Drain closed(String site, Map<String, ?> purpose) throws IOException {
        return ApiJsonMapper.read(
                new ObjectMapper()
                        .valueToTree(Map.of(
                                "target",
                                site,
                                "kind",
                                "service",
                                "by",
                                "node1",
                                "purpose",
                                purpose,
                                "closes",
                                Map.of("site", site))),
                DrainsJson.Drain.class);
    }

    private static DrainsJson.Drain failed(String site, String node, String typed) throws IOException {
        return ApiJsonMapper.read(
                new ObjectMapper()
                        .valueToTree(Map.of(
                                "target",
                                site + ".example.org/" + node + ":80",
                                "kind",
                                "backend",
                                "by",
                                node,
                                "purpose",
                                failedRelease(typed))),
                DrainsJson.Drain.class);
    }

    private static Map<String, ?> failedRelease(String name) {
        return Map.of("failed_release", new FailedRelease(name, "it has crashed"));
    }
}
