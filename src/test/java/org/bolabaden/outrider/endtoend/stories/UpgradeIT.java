package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.BothHops;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fleet of an earlier release is upgraded one node after the other, while clients come. */
@GuardsOrWrites
class UpgradeIT {
    private Fleet fleet;
    private FleetNode alder;
    private FleetNode birch;

    @TempDir
    Path directory;

    private void twoNodesOf(String release) throws IOException {
        List<String> released = ReleasedProgram.command(release);
        fleet = new Fleet(directory, 2).withOlderProxies();
        alder = fleet.node(1);
        birch = fleet.node(2);
        fleet.nodes().forEach(node -> node.outrider().program(released));
    }

    @AfterEach
    void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /** Afterwards birch has served a new name of alder. */
    private void upgrade(FleetNode node) {
        node.outrider().program(Artefact.command()).restart();
        eventually(() -> assertThat(Reports.discovered(node).path("hops")).isNotEmpty());
        Sites.awaitHeard(fleet, alder, birch);
    }

    /** The oldest release discovers nothing. */
    static List<String> releases() {
        return ReleasedProgram.spanning(ReleasedProgram.COMMITS).stream()
                .skip(1)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theNodesServeEachOtherThroughoutAndEndOnTheProxyHop(String release) throws IOException {
        twoNodesOf(release);
        String[] urls = {Sites.url("books"), Sites.url("films"), "http://blog.example.org/"};
        for (FleetNode node : fleet.nodes()) {
            node.outrider().withHaproxy();
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + BothHops.TRUSTS_NODES + "}",
                            "websecure: {address: ':443', " + BothHops.TRUSTS_NODES + "}");
        }
        Sites.publish(alder, "books");
        Sites.publish(birch, "films");
        Sites.publish(birch, "blog", "entryPoints: [web]");
        fleet.start();
        fleet.nodes()
                .forEach(node -> Stream.of(urls)
                        .forEach(url -> fleet.client(Source.STRANGER).awaitStatus(200, node, url)));

        try (SteadyClients clients =
                new SteadyClients(fleet).at(alder, urls[1], urls[2]).at(birch, urls[0])) {
            upgrade(alder);
            Sites.awaitHeard(fleet, birch, alder);
            clients.awaitRounds(10);
            upgrade(birch);
            Reports.awaitClientsAddress(fleet, birch, urls[0]);
            Reports.awaitClientsAddress(fleet, alder, urls[1]);
            clients.awaitRounds(10);

            assertThat(clients.failures()).isEmpty();
        }
    }

    @ParameterizedTest(name = "node {0} is upgraded first")
    @ValueSource(ints = {1, 2})
    @Tag("long")
    void anAccessRuleThatMayDependOnTheAddressStaysSharedAndOneThatStrangersPassDoesNot(int first) throws IOException {
        twoNodesOf("151b60d");
        List<String> open = List.of(Sites.url("nas"), Sites.url("intranet"));
        publishProtectedSitesOnAlder();
        fleet.start();
        FleetClient stranger = fleet.client(Source.STRANGER);
        open.forEach(url -> stranger.awaitStatus(200, birch, url));
        stranger.awaitStatus(200, birch, Sites.url("banning"));
        stranger.awaitStatus(401, birch, Sites.url("notes"));

        try (SteadyClients clients = new SteadyClients(fleet).at(birch, Sites.url("banning"), Sites.url("notes"))) {
            upgrade(fleet.node(first));
            if (fleet.node(first) == alder) {
                open.forEach(url ->
                        assertThat(stranger.ask(birch, url).status()).as(url).isNotIn(0, 200));
            }
            upgrade(fleet.node(3 - first));
            clients.awaitRounds(5);

            assertThat(clients.failures()).allMatch(response -> response.status() == 401);
        }
        open.forEach(
                url -> assertThat(stranger.ask(birch, url).status()).as(url).isNotIn(0, 200));
        assertThat(stranger.ask(birch, ClientRequest.of(Sites.url("notes")).loggedIn())
                        .container())
                .isEqualTo("notes");
        Reports.awaitOutput(alder, "status", "notes.example.org", "banning.example.org");

        Sites.publish(alder, "later", "tls: {}, middlewares: [session]");
        upgrade(alder);
        assertThat(stranger.ask(birch, ClientRequest.of(Sites.url("later")).loggedIn())
                        .status())
                .as("a name that the release never shared")
                .isIn(404, 418);
        assertThat(stranger.ask(birch, Sites.url("banning")).container())
                .as("after one more restart")
                .isEqualTo("banning");
    }

    private void publishProtectedSitesOnAlder() {
        fleet.nodes().forEach(node -> node.traefik().line("3.7"));
        InternalEntryPointIT.split(alder);
        installPlugin(alder);
        alder.label("guards", """
                http:
                  middlewares:
                    session: {forwardAuth: {address: '%s'}}
                    bans: {plugin: {bans: {address: 203.0.113.66}}}
                    office: {ipAllowList: {sourceRange: [%s]}}
                """.formatted(AuthServer.STRICT, Fleet.PRIVATE_NETWORK));
        Sites.publish(alder, "notes", "tls: {}, middlewares: [session]");
        Sites.publish(alder, "banning", "tls: {}, middlewares: [bans]");
        Sites.publish(alder, "nas", "tls: {}", alder.service("nas").replaceFirst("\\{", "{middlewares: [office], "));
        Sites.publish(alder, "intranet", "tls: {}, entryPoints: [internal]");
    }

    /** A local plugin of Traefik's that refuses one address. */
    private static void installPlugin(FleetNode node) {
        String source = "plugins-local/src/example.org/bans/";
        node.traefik().settings("api: {}\nexperimental: {localPlugins: {bans: {moduleName: example.org/bans}}}");
        node.write(
                source + ".traefik.yml",
                "{displayName: Bans, summary: Bans, type: middleware, import: example.org/bans, testData: {address: x}}");
        node.write(source + "bans.go", """
                package bans

                import ("context"; "net/http"; "strings")

                type Config struct{ Address string }

                func CreateConfig() *Config { return &Config{} }

                func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
                    return http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
                        if strings.HasPrefix(request.RemoteAddr, config.Address+":") {
                            answer.WriteHeader(http.StatusForbidden)
                            return
                        }
                        next.ServeHTTP(answer, request)
                    }), nil
                }
                """);
    }
}
