package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.BothHops;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the settings of widely copied Compose files, each node serves the other's container, by either hop. */
@Tag("long")
class OrdinaryTraefiksIT {
    @TempDir
    Path directory;

    private Fleet fleet;

    @AfterEach
    void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /** Each node has that dynamic file, and a site with those keys in its router. */
    private void setUp(String entryPointKeys, String dynamicFile, String routerKeys) throws IOException {
        fleet = BothHops.fleet(directory, entryPointKeys);
        for (FleetNode node : fleet.nodes()) {
            node.label("settings", dynamicFile);
            Sites.publish(node, site(node), routerKeys);
        }
    }

    private static String site(FleetNode owner) {
        return owner.name().equals("alder") ? "books" : "films";
    }

    private void assertServedEverywhere(Source source) {
        BothHops.awaitWays(fleet);
        for (FleetNode owner : fleet.nodes()) {
            ClientRequest request = ClientRequest.of(Sites.url(site(owner))).loggedIn();
            ClientResponse response = fleet.client(source).awaitStatus(200, BothHops.otherThan(fleet, owner), request);
            assertThat(response.seen("node")).isEqualTo(owner.name());
            assertThat(response.seen("x-forwarded-for")).startsWith(source.address());
            assertThat(Reports.discovered(owner).path("at_home")).isEmpty();
        }
    }

    private void assertStrangersGet(int status) {
        for (FleetNode node : fleet.nodes()) {
            for (FleetNode owner : fleet.nodes()) {
                assertThat(fleet.client(Source.STRANGER)
                                .ask(node, Sites.url(site(owner)))
                                .status())
                        .isEqualTo(status);
            }
        }
    }

    @Test
    void theEntryPointTurnsTlsOnAndNoneIsTheDefault() throws IOException {
        setUp("http: {tls: {}}", "", "entryPoints: [websecure]");
        fleet.start();

        assertServedEverywhere(Source.STRANGER);
    }

    @Test
    void aHandshakeWithoutAKnownNameIsRefused() throws IOException {
        setUp("", "tls: {options: {default: {sniStrict: true}}}", "tls: {}");
        fleet.start();

        assertServedEverywhere(Source.STRANGER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"http: {tls: {options: modern@file}} | entryPoints: [websecure]", "'' | tls: {options: modern}"})
    void tlsOptionsAskForNoClientCertificate(String entryPointKeys, String routerKeys) throws IOException {
        setUp(entryPointKeys, "tls: {options: {modern: {minVersion: VersionTLS12}}}", routerKeys);
        fleet.start();

        assertServedEverywhere(Source.STRANGER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{forwardAuth: {address: '" + AuthServer.STRICT + "', trustForwardHeader: true}}",
                "{basicAuth: {users: ['" + AuthServer.BASIC_USER + "']}}"
            })
    void theEntryPointAsksForALogin(String login) throws IOException {
        setUp("http: {middlewares: [guard@file]}", "http: {middlewares: {guard: " + login + "}}", "tls: {}");
        fleet.start();

        assertServedEverywhere(Source.STRANGER);
        assertStrangersGet(401);
    }

    @Test
    void theEntryPointLetsOnlyThePrivateNetworkIn() throws IOException {
        String list = "http: {middlewares: {guard: {ipAllowList: {sourceRange: [" + Fleet.PRIVATE_NETWORK + "]}}}}";
        setUp("http: {middlewares: [guard@file]}", list, "tls: {}");
        fleet.start();

        assertServedEverywhere(Source.LAN);
        assertStrangersGet(403);
    }

    @Test
    void traefikSeesNoFileOfOutridersButItsDynamicDirectory() throws IOException {
        setUp("", "", "tls: {}");
        for (FleetNode node : fleet.nodes()) {
            node.write("etc/nodes-ca.pem", Files.readString(fleet.pki().ca()));
            node.outrider().set("discovery", "{ca_file: nodes-ca.pem}");
            node.traefik().mounting("-t tmpfs none " + node.directory().resolve("etc"));
        }
        fleet.start();

        assertServedEverywhere(Source.STRANGER);
    }
}
