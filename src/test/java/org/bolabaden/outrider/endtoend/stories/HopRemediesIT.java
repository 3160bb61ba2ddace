package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On the hop by headers, lint names what another node changes for a client, with the line to add. The nodes are given
 * by name.
 */
@Tag("long")
class HopRemediesIT {
    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static List<String> atOwner;
    private static List<String> atOther;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 2);
        FleetNode owner = fleet.node(1);
        FleetNode other = fleet.node(2);
        for (FleetNode node : fleet.nodes()) {
            giveNodesByName(node);
        }
        entryPoints(owner, "forwardedHeaders: {trustedIPs: [127.0.0.1]}", NodeTraefik.TRUSTS_HEADERS, true);
        entryPoints(other, NodeTraefik.TRUSTS_HEADERS, "forwardedHeaders: {trustedIPs: [127.0.0.1]}", false);
        owner.label("private", """
                http:
                  middlewares:
                    gently: {rateLimit: {average: 50, sourceCriterion: {ipStrategy: {depth: 1}}}}
                    few: {inFlightReq: {amount: 50, sourceCriterion: {ipStrategy: {depth: 1}}}}
                  services: {app: %s}
                  routers:
                    nas: {rule: 'Host(`nas.home.arpa`)', entryPoints: [web], service: app}
                    printer: {rule: 'Host(`printer.office.internal`)', entryPoints: [web], service: app}
                """.formatted(owner.service("app")));
        Sites.publish(owner, "forum", "tls: {}, middlewares: [gently]");
        Sites.publish(owner, "files", "tls: {}, middlewares: [few]");
        Sites.publish(owner, "blog", "entryPoints: [web]");
        fleet.start();
        Sites.awaitHeard(fleet, owner, other);
        Sites.awaitHeard(fleet, other, owner);
        atOwner = owner.outrider().run("lint").text().lines().toList();
        atOther = other.outrider().run("lint").text().lines().toList();
    }

    private static void giveNodesByName(FleetNode node) {
        Path hosts = node.write("hosts", "127.0.0.1 localhost\n10.99.0.11 alder\n10.99.0.12 birch\n");
        Path registry = node.write("etc/services.yaml", """
                version: 1
                nodes: {alder: {}, birch: {}}
                http: {written.example.org: {backends: ['alder:9000']}}
                """);
        node.outrider().set("source", registry.toString());
        List.of(node.outrider(), node.traefik()).forEach(daemon -> daemon.mounting("--bind " + hosts + " /etc/hosts"));
    }

    private static void entryPoints(FleetNode node, String plain, String secure, boolean encodedSlash) {
        node.traefik()
                .entryPoints(
                        "web: {address: ':80', " + plain + "}",
                        "websecure: {address: ':443', %s, http: {encodedCharacters: {allowEncodedSlash: %s}}}"
                                .formatted(secure, encodedSlash));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void assertLine(List<String> lint, String... words) {
        assertThat(lint)
                .as("a line with " + List.of(words))
                .anyMatch(line -> Stream.of(words).allMatch(line::contains));
    }

    @Test
    void itGivesTheProxyLineWithTheNodesAddresses() {
        assertLine(atOwner, "proxyProtocol", "trustedIPs", "10.99.0.12");
    }

    @Test
    void itNamesEachEntryPointThatDoesNotTrustTheNodesHeaders() {
        assertThat(atOwner)
                .filteredOn(line -> line.contains("forwardedHeaders"))
                .singleElement()
                .asString()
                .containsPattern("\\bweb\\b")
                .contains("10.99.0.12");
        assertThat(atOther)
                .filteredOn(line -> line.contains("forwardedHeaders"))
                .singleElement()
                .asString()
                .contains("websecure", "10.99.0.11");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gently", "few"})
    void itNamesALimitThatTellsClientsApartByDepth(String middleware) {
        assertLine(atOwner, middleware + "@file");
    }

    @Test
    void itTellsTheNodeThatRefusesEncodedSlashesWhichTheOwnerAllows() {
        assertLine(atOther, "encodedCharacters", "allowEncodedSlash", "alder");
        assertThat(atOwner).noneMatch(line -> line.contains("encodedCharacters"));
    }

    @Test
    void itSaysThatApplicationsMustTrustTheNodesToo() {
        assertLine(atOwner, "trusted proxies");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nas.home.arpa", "printer.office.internal"})
    void anotherNodeGivesAPrivateNameOnlyToPrivateClients(String host) {
        fleet.client(Source.LAN).awaitStatus(200, fleet.node(2), "http://" + host + "/");
        fleet.client(Source.STRANGER).awaitStatus(403, fleet.node(2), "http://" + host + "/");
    }

    @Test
    void itDoesNotSayThatLabelsAreNotSeen() {
        assertThat(atOwner).noneMatch(line -> line.contains("not seen"));
    }
}
