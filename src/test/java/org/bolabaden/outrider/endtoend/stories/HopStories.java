package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.SHOP;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.alder;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.birch;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.stranger;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.junit.jupiter.api.Test;

/** With the installer's defaults, birch answers for alder's containers as alder does. */
abstract class HopStories {
    @Test
    void aRouterForPlainHttpIsServedAndAllElseIsRedirected() {
        alder.docker()
                .run(
                        "feed",
                        "traefik.http.routers.feed.rule=Host(`shop.example.org`) && PathPrefix(`/feed`)",
                        "traefik.http.routers.feed.entrypoints=web");
        alder.docker()
                .runSite(
                        "both",
                        "traefik.http.routers.both.entrypoints=web,websecure",
                        "traefik.http.routers.both.priority=2");

        Reports.awaitClientsAddress(fleet, birch, "http://shop.example.org/feed");
        Reports.awaitClientsAddress(fleet, birch, "http://both.example.org/");

        for (String rest : List.of("shop.example.org/cart", "www.unknown.example.org/")) {
            assertThat(stranger.ask(birch, "http://" + rest).headers()).containsEntry("location", "https://" + rest);
        }
    }

    @Test
    void aContainerWhoseAddressAnswersNothingGetsTheStatusThatIsRetriedBeforeAClientGivesUp() {
        Commands.iptables(fleet, alder, "-I OUTPUT -p tcp --dport 2 -j DROP");
        alder.docker().runSite("silent", "traefik.http.services.silent.loadbalancer.server.port=2");

        stranger.awaitStatus(504, alder, Sites.url("silent"));
        alder.docker().remove("silent");
    }

    @Test
    void rawBytesInAQueryArriveAsAtTheOwner() {
        for (String query : List.of("?q=grün", "?q=a#b", "?q={\"a\":[1|2]}^`")) {
            ClientResponse atOwner = stranger.ask(alder, SHOP + query);

            assertThat(atOwner.status()).as(query).isEqualTo(200);
            assertThat(stranger.ask(birch, SHOP + query).seen("path")).isEqualTo(atOwner.seen("path"));
        }
    }

    @Test
    void returningClientsKeepTheirConnectionsBetweenTheNodes() throws IOException {
        List<String> addresses = IntStream.range(100, 110)
                .mapToObj(number -> Fleet.PUBLIC + number)
                .toList();
        addresses.forEach(address -> fleet.network().address(Fleet.CLIENTS, address));
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS))) {
            List<FleetClient> clients = addresses.stream()
                    .map(address -> new FleetClient(sockets, address))
                    .toList();
            long before = connectionsToOwner();

            for (int round = 0; round < 20; round++) {
                clients.forEach(
                        client -> assertThat(client.ask(birch, SHOP).status()).isEqualTo(200));
            }

            clients.forEach(FleetClient::close);
            assertThat(connectionsToOwner() - before).isBetween(10L, 50L);
        }
    }

    /** The number of connections that the other node's HAProxy has opened to the owner for HTTPS. */
    private static long connectionsToOwner() {
        try (FleetClient local = birch.client("127.0.0.1")) {
            return local.askAt("127.0.0.1", ClientRequest.of("http://localhost:8404/metrics?scope=backend"))
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("haproxy_backend_connection_attempts_total{"))
                    .filter(line -> line.contains("outrider:hop:node:" + alder.name() + ":https\""))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Test
    void traefiksApiAnswersALocalUserOnlyWithTheKeyFromTheClosedDirectory() throws IOException {
        String key = Files.readString(birch.dynamic().resolve("bolabaden-api.yaml"))
                .replaceFirst("(?s).*(Bearer [0-9a-f]{48}).*", "$1");
        try (FleetClient local = birch.client("127.0.0.1")) {
            for (String path :
                    List.of("rawdata", "http/middlewares", "http/routers", "support-dump", "version/../rawdata")) {
                assertThat(local.askAt("127.0.0.1", ClientRequest.of("http://localhost:8082/api/" + path))
                                .status())
                        .as(path)
                        .isEqualTo(404);
            }
            ClientRequest withKey =
                    ClientRequest.of("http://localhost:8082/api/rawdata").with("Authorization", key);

            assertThat(local.askAt("127.0.0.1", withKey).body()).contains("X-Outrider-To");
        }
        assertThat(birch.outrider().log()
                        + birch.outrider().run("discovered").text()
                        + birch.outrider().run("lint").text())
                .doesNotContain(key.substring("Bearer ".length()));
    }

    @Test
    void withoutHaproxyNoRequestTakesAnotherWayAndStatusSaysSo() {
        birch.haproxy().kill();

        Reports.awaitHop(birch, alder, "none");

        assertThat(stranger.ask(birch, SHOP).status()).isEqualTo(502);
        assertThat(Reports.overview(birch).path("condition").asText()).isNotEqualTo("well");
        assertThat(Reports.overview(birch).toString()).contains("HAProxy does not answer at 127.0.0.1:9444");
    }

    @Test
    void requestsWaitForAKilledHaproxyThatStartsAgain() {
        birch.haproxy().kill();
        try (SteadyClients clients = new SteadyClients(fleet).at(birch, SHOP).at(birch, SHOP)) {
            CompletableFuture<ClientResponse> post = CompletableFuture.supplyAsync(
                    () -> stranger.ask(birch, ClientRequest.of(SHOP).by("POST")), Thread::startVirtualThread);
            await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
            assertThat(post).isNotDone();

            birch.haproxy().start();

            assertThat(post.join().seen("x-forwarded-for")).isEqualTo(Source.STRANGER.address());
            clients.awaitRounds(5);
            assertThat(clients.failures()).isEmpty();
        }
    }

    @Test
    void noRequestFailsWhileHaproxyIsReplaced() {
        try (SteadyClients clients =
                new SteadyClients(fleet).at(birch, SHOP).at(birch, SHOP).at(birch, SHOP)) {
            clients.awaitRounds(5);

            birch.haproxy().replace(fleet, () -> clients.awaitRounds(10));

            clients.awaitRounds(5);
            assertThat(clients.failures()).isEmpty();
        }
    }
}
