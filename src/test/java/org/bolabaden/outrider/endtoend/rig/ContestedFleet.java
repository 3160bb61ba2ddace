package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Four installed nodes whose containers compete for names and ports. {@code HoldersRecorder} runs a release on them,
 * and {@code ReleasedHoldersIT} runs today's build on what that release has stored. The records depend on these
 * containers, so do not change them.
 *
 * <p>Birch has the older container of each pair but {@code queue}, and alder has the younger one. Cedar has neither, so
 * its clients show whom the fleet has chosen. Douglas is removed from the fleet.
 */
public final class ContestedFleet {
    /** The directories that a record keeps of each node, by their names in the record. */
    public static final Map<String, String> RECORDED =
            Map.of("state", InstalledNode.STATE + "/outrider", "registry", InstalledNode.ETC + "/registry");

    static final String NO_CONNECTION = "status 0";
    private static final String IN_TURN = "outrider.copies=one-at-a-time";

    public final FleetNode alder;
    public final FleetNode birch;
    public final FleetNode cedar;
    public final FleetNode douglas;

    private final Fleet fleet;
    private final Map<String, WebServer> published = new HashMap<>();

    public ContestedFleet(Fleet fleet) {
        this.fleet = fleet;
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        douglas = fleet.node(4);
    }

    public List<FleetNode> members() {
        return List.of(alder, birch, cedar);
    }

    public void runHolders() {
        birch.docker().run("shop", rule("shop", "shop"));
        birch.docker().run("diary", rule("diary", "diary"));
        birch.docker().run("archive", rule("archive", "archive"));
        birch.docker()
                .run(
                        "panel",
                        rule("panel", "panel"),
                        "traefik.http.routers.panel.middlewares=login",
                        "traefik.http.middlewares.login.basicauth.users=ann:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=");
        publish(birch, "office", "pad", "outrider.http=pad.example.org");
        publish(birch, "shop", "db", "outrider.tcp=5432:9000");
        publish(birch, "shop", "search", "outrider.tcp=7700:9000");
        publish(alder, "blog", "queue", "outrider.tcp=5672:9000");
        runCopies(birch);
    }

    public void runRivals() {
        alder.docker().run("other-shop", rule("other-shop", "shop"));
        alder.docker().run("open-panel", rule("open-panel", "panel"));
        alder.docker().run("other-pad", rule("other-pad", "pad"));
        publish(alder, "blog", "db", "outrider.tcp=5432:9000");
        publish(alder, "wiki", "db", "outrider.tcp=5433:9000");
        publish(alder, "blog", "search", "outrider.tcp=7700:9000");
        publish(birch, "shop", "queue", "outrider.tcp=5672:9000");
        runCopies(alder);
    }

    /** Runs one copy that takes turns for each kind of label. */
    private void runCopies(FleetNode node) {
        publish(node, "bank", "ledger", "outrider.tcp=7000:9000", "outrider.http=ledger.example.org", IN_TURN);
        node.docker().run("books", rule("books", "books"), IN_TURN);
        node.docker()
                .run(
                        "vault",
                        "traefik.tcp.routers.vault.rule=HostSNI(`vault.example.org`)",
                        "traefik.tcp.routers.vault.entrypoints=websecure",
                        "traefik.tcp.routers.vault.tls=true",
                        IN_TURN);
    }

    /** Stops the two sites that have no rival, the site with a login, and the holder of port 7700. */
    public void stopSomeHolders() {
        List.of("diary", "archive", "panel").forEach(birch.docker()::stop);
        stop(birch, "shop-search-1");
    }

    /** Stops a container that has a published port. */
    public void stop(FleetNode node, String container) {
        node.docker().stop(container);
        published.get(node + "/" + container).close();
    }

    private static String rule(String router, String site) {
        return "traefik.http.routers.%s.rule=Host(`%s.example.org`)".formatted(router, site);
    }

    private void publish(FleetNode node, String project, String service, String... labels) {
        String name = project + "-" + service + "-1";
        Map<String, String> all =
                new HashMap<>(Map.of("com.docker.compose.project", project, "com.docker.compose.service", service));
        Stream.of(labels).map(label -> label.split("=", 2)).forEach(label -> all.put(label[0], label[1]));
        int port = 9301 + published.size();
        published.put(node + "/" + name, node.serveContainers(port));
        node.docker().run(new Container(name, URI.create(node.container(name)).getHost(), all).publishedAt(port));
    }

    /**
     * Waits until the proxies of all members follow the containers that alder and birch have now. It starts a new site
     * on both.
     */
    public void awaitHeard(String marker) {
        List<FleetNode> owners = List.of(alder, birch);
        owners.forEach(owner -> owner.docker().run(marker + owner, rule(marker + owner, marker + owner)));
        for (FleetNode node : members()) {
            owners.forEach(owner -> fleet.client(Source.STRANGER).awaitStatus(200, node, Sites.url(marker + owner)));
        }
    }

    /**
     * Waits until the node's clients get these answers. Each key is a site or a port, and each value a node or a
     * status.
     */
    public void awaitAnswers(FleetNode node, Map<String, String> expected) {
        Reports.eventually(() -> {
            Map<String, String> found = new TreeMap<>();
            expected.keySet().forEach(wanted -> found.put(wanted, answers(node, wanted)));
            assertThat(found)
                    .as(() -> "at " + node + ": " + Reports.overview(node))
                    .isEqualTo(new TreeMap<>(expected));
        });
    }

    /** Asks on several connections, since a pool would give one of them to the other copy. */
    private String answers(FleetNode node, String wanted) {
        ClientRequest request =
                ClientRequest.of(wanted.matches("\\d+") ? "http://example.org:" + wanted + "/" : Sites.url(wanted));
        return Stream.generate(() -> PassthroughSites.ask(fleet, Source.LAN, node, request))
                .limit(3)
                .map(response -> response.reachedContainer() ? response.seen("node") : "status " + response.status())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    public void assertOlderContainersHaveTheNames() {
        awaitAnswers(cedar, Map.of("shop", "birch", "pad", "birch"));
    }

    public void assertOlderContainersHaveThePorts() {
        for (FleetNode node : members()) {
            awaitAnswers(node, Map.of("5432", "birch", "5433", "alder", "5672", "alder"));
            assertThat(node.outrider().json("/api/v1/services/db").path("port").asInt())
                    .isEqualTo(5432);
            assertThat(node.outrider()
                            .json("/api/v1/services/wiki-db")
                            .path("port")
                            .asInt())
                    .isEqualTo(5433);
        }
    }

    public void assertOlderCopiesHaveTheTurn() {
        members()
                .forEach(node -> awaitAnswers(
                        node, Map.of("7000", "birch", "ledger", "birch", "books", "birch", "vault", "birch")));
    }

    public void assertStoppedHoldersKeepTheirRivalsOut() {
        awaitAnswers(cedar, Map.of("panel", "status 503"));
        members().forEach(node -> awaitAnswers(node, Map.of("7700", NO_CONNECTION)));
    }

    public void assertDiaryIsDownAndArchiveIsForgotten() {
        for (FleetNode node : members()) {
            awaitAnswers(node, Map.of("diary", "status 503"));
            Reports.eventually(
                    () -> assertThat(Reports.overview(node).path("causes").toString())
                            .contains("diary.example.org")
                            .doesNotContain("archive.example.org"));
        }
    }

    public void assertDouglasKnowsOfItsRemoval() {
        Reports.eventually(
                () -> assertThat(Reports.overview(douglas).toString()).contains("was removed from the fleet"));
        Reports.eventually(() ->
                assertThat(douglas.outrider().get("/health/ready").status()).isEqualTo(503));
    }
}
