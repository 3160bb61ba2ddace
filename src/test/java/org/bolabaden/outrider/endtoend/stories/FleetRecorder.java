package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.bolabaden.outrider.released.RecordedFleet;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;

/**
 * Runs a fleet of one release until it has written every kind of file, and records those files for
 * {@code ReleasedFleetIT}. It is run by hand, once for each release, as docs/development/testing.md describes.
 *
 * <p>Alder, birch and cedar discover, and pass the registry to each other. Douglas has HAProxy at its edge, and pulls
 * the registry with git. Cedar is dead at the end.
 */
class FleetRecorder {
    private static final String TRUSTED = "{trustedIPs: [" + Fleet.NODE_ADDRESSES + ", 10.99.0.14]}";
    private static final String LOGIN = "{basicAuth: {users: ['ann:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=']}}";
    private static final String SITES = """
            http:
              shop.example.net: {check: {type: tcp}, backends: ['alder:%1$d', 'birch:%1$d']}
              lost.example.net: {check: {type: tcp}, backends: ['cedar:%1$d']}
              staff.example.org:
                forward_auth: {url: 'http://127.0.0.1:%2$d/'}
                check: {type: tcp}
                backends: ['alder:%1$d']
            """.formatted(EchoApplication.PORT, AuthServer.PORT);

    private final Path record = Released.release(ReleasedProgram.COMMIT).resolve("fleet");
    private Fleet fleet;

    @Test
    void record() throws IOException {
        assertThat(RecordedFleet.ROOT).as("mount a tmpfs there first").isEmptyDirectory();
        try (Fleet running = new Fleet(RecordedFleet.ROOT, 4).withOlderProxies();
                StandInDocker docker = new StandInDocker(RecordedFleet.ROOT)) {
            fleet = running;
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            FleetNode douglas = fleet.node(4);
            configure(docker);
            List.of(alder, birch, fleet.node(3)).forEach(node -> node.traefik().start());
            fleet.nodes().forEach(node -> node.outrider().start());
            List.of(alder, birch, douglas).forEach(node -> node.haproxy().start());
            liveThrough(alder, birch, fleet.node(3));
            eventually(() -> assertThat(
                            douglas.outrider().get("/api/v1/certificates").body())
                    .contains("shop.example.net"));
            for (FleetNode node : List.of(alder, birch, douglas)) {
                recordAnswers(node);
            }
            Files.writeString(record.resolve("time"), Instant.now() + "\n");
            fleet.nodes().forEach(node -> node.outrider().stop());
            recordFiles(birch, douglas);
        }
    }

    private void configure(StandInDocker docker) throws IOException {
        Path root = RecordedFleet.ROOT;
        fleet.network().host("internet", 53);
        new PublicDns(
                fleet.network(),
                "internet",
                root,
                Map.of("example.net", "shop IN A 10.99.0.11\nlost IN A " + PublicDns.ADDRESS));
        PebbleCa pebble = new PebbleCa(fleet.network(), "internet", root, Duration.ofDays(45));
        Files.copy(pebble.own(), root.resolve("acme-ca.pem"));
        TestAuthority vendor = new TestAuthority(root.resolve("vendor"));
        Files.copy(vendor.root(), root.resolve("nodes-ca.pem"));
        Path resolver = Files.writeString(root.resolve("resolv.conf"), "nameserver " + PublicDns.ADDRESS + "\n");
        // The nodes take lost.example.net for theirs, and the CA refuses it.
        Path hosts = Files.writeString(root.resolve("hosts"), "127.0.0.1 localhost\n10.99.0.11 lost.example.net\n");
        Path placeholder = Files.writeString(
                root.resolve("default.pem"), vendor.issue("default.invalid").withKey());
        fleet.services("include: [sites/*.yaml]");
        for (FleetNode node : fleet.nodes()) {
            node.unlabel("tls");
            // Without a default certificate, Traefik generates an RSA key at each change.
            node.label(
                    "default",
                    "tls: {stores: {default: {defaultCertificate: {certFile: %1$s, keyFile: %1$s}}}}"
                            .formatted(placeholder));
            node.outrider()
                    .mounting("--bind " + resolver + " /etc/resolv.conf && mount --bind " + hosts + " /etc/hosts");
            node.outrider()
                    .program(ReleasedProgram.command())
                    .set("source", "services.yaml")
                    .set(
                            "certificates",
                            "{email: admin@example.org, directory: '%s', ca_file: %s/acme-ca.pem, import_dir: %s}"
                                    .formatted(
                                            FleetWithCa.DIRECTORY,
                                            root,
                                            Files.createDirectory(
                                                    node.directory().resolve("import"))));
        }
        for (FleetNode node : fleet.nodes().subList(0, 3)) {
            discovering(node, node == fleet.node(1) ? ", docker: 'unix://" + docker.socket() + "'" : "");
        }
        pulling(fleet.node(4));
        fleet.node(3)
                .traefik()
                .settings(
                        "api: {}\ncertificatesResolvers: {own: {acme: {caServer: '%s', storage: acme.json, httpChallenge: {entryPoint: web}}}}"
                                .formatted(FleetWithCa.DIRECTORY));
        fleet.node(3).outrider().unset("certificates");
        fleet.node(3)
                .label(
                        "tls",
                        "tls: {certificates: [{certFile: %1$s, keyFile: %1$s}]}"
                                .formatted(root.resolve("alder/import/bought.pem")));
        fleet.node(1).write("import/bought.pem", vendor.issue("*.example.org").withKey());
        fleet.node(1).serveContainers(9302);
        docker.runs("""
                [{"Names": ["/git"], "Labels": {"outrider.tcp": "2222:80"}, "Ports": [{"IP": "10.0.0.1", "PrivatePort": 80, "PublicPort": 9302}]},
                 {"Names": ["/pad"], "Labels": {"outrider.http": "pad.example.org"}, "Ports": [{"PrivatePort": 80, "PublicPort": 9302}]}]
                """);
    }

    private void discovering(FleetNode node, String docker) throws IOException {
        node.write("etc/services.yaml", Files.readString(fleet.servicesFile()));
        node.write("etc/sites/shops.yaml", SITES);
        node.write("etc/distribution.yaml", "method: peers\n");
        node.outrider()
                .set("registry_may", "{use_loopback: true}")
                .set("traefik", "{http_entrypoint: web, https_entrypoint: websecure}")
                .set("discovery", "{ca_file: %s/nodes-ca.pem%s}".formatted(RecordedFleet.ROOT, docker));
        if (node != fleet.node(3)) {
            node.outrider().withHaproxy();
        }
        String trust = "proxyProtocol: " + TRUSTED + ", forwardedHeaders: " + TRUSTED;
        node.traefik()
                .entryPoints(
                        "web: {address: ':80', allowACMEByPass: true, " + trust + "}",
                        "websecure: {address: ':443', " + trust + "}");
    }

    private void pulling(FleetNode node) throws IOException {
        node.write("repository/services.yaml", Files.readString(fleet.servicesFile()));
        node.write("repository/sites/shops.yaml", SITES);
        shell(
                node.directory().resolve("repository"),
                "git init -qb main && git add . && git -c user.name=Ann -c user.email=ann@example.org commit -qm Sites");
        node.write("etc/distribution.yaml", "method: git\nrepo: %s/repository\n".formatted(node.directory()));
        node.outrider()
                .withHaproxy()
                .unset("discovery")
                .unset("source")
                .set("registry_may", "{use_loopback: true}")
                .set(
                        "api",
                        "{listen: '%s:%d', agent_check: '127.0.0.1:9181'}"
                                .formatted(node.privateAddress(), NodeOutrider.API_PORT))
                .set(
                        "templates",
                        "[{input: 'builtin:haproxy-http', output: %s}]"
                                .formatted(node.haproxy().rendered()));
    }

    private void liveThrough(FleetNode alder, FleetNode birch, FleetNode cedar) throws IOException {
        Sites.publish(alder, "books");
        Sites.publish(alder, "blog", "entryPoints: [web]");
        alder.label(
                "guards",
                "http: {middlewares: {login: %s, office: {ipAllowList: {sourceRange: [10.99.0.48/28]}}}}"
                        .formatted(LOGIN));
        Sites.publish(alder, "notes", "tls: {}, middlewares: [login]");
        Sites.publish(alder, "tools", "tls: {}, middlewares: [office]");
        Sites.publish(alder, "wiki");
        Sites.publish(birch, "wiki");
        Sites.publish(birch, "films");
        Sites.publish(cedar, "maps");
        PassthroughSites.publish(alder, "store");
        PassthroughSites.publish(birch, "vault");
        birch.label("own", """
                http:
                  middlewares: {login: %s}
                  routers:
                    admin: {rule: 'Host(`shop.example.net`) && PathPrefix(`/admin`)', tls: {}, middlewares: [login], service: films}
                    mine: {rule: 'Host(`logs.birch.example.org`)', tls: {}, service: films}
                """.formatted(LOGIN));
        Path orders = birch.dynamic().resolve("outrider-orders.yaml");
        Path during = Files.createDirectories(record.resolve("leftovers"));
        eventually(() -> {
            shell(during, "cp " + orders + " . || true");
            assertThat(during).isNotEmptyDirectory();
        });
        awaitStored(cedar, "dynamic/outrider-acme.yaml", "routers");
        Files.copy(cedar.dynamic().resolve("outrider-acme.yaml"), during.resolve("outrider-acme.yaml"));
        Reports.awaitClientsAddress(fleet, birch, Sites.url("books"));
        fleet.client(Source.STRANGER).awaitStatus(200, birch, Sites.url("maps"));
        PassthroughSites.awaitServed(fleet, birch, "store", alder);
        PassthroughSites.awaitServed(fleet, alder, "vault", birch);
        alder.write("etc/sites/shops.yaml", SITES + "# An edit that travels.\n");
        assertThat(alder.outrider()
                        .run(
                                "drain",
                                "shop.example.net/alder:" + EchoApplication.PORT,
                                "--reason",
                                "kept for later",
                                "--force")
                        .exit())
                .isZero();
        awaitStored(birch, "etc/sites/shops.yaml", "travels");
        awaitStored(birch, "state/containers.json", "2222");
        awaitStored(birch, "state/certificates/orders/orders.json", "\"issued\"");
        awaitStored(birch, "state/certificates/orders/orders.json", "\"retry_after\"");
        cedar.outrider().kill();
        cedar.traefik().kill();
        awaitStored(birch, "state/owners.json", "cedar");
        awaitStored(birch, "state/history/incidents.jsonl", "\"");
    }

    private static void awaitStored(FleetNode node, String file, String text) {
        eventually(() -> assertThat(node.directory().resolve(file)).content().contains(text));
    }

    private void recordAnswers(FleetNode node) throws IOException {
        Path responses = Files.createDirectories(record.resolve("answers").resolve(node.name()));
        for (String command : List.of("discovered", "certificates")) {
            Files.writeString(
                    responses.resolve(command + ".json"),
                    node.outrider().run(command, "--json").text());
        }
        Files.writeString(
                responses.resolve("report.json"),
                RecordedFleet.report(
                        fleet.network(), node.name(), node.privateAddress(), Files.readString(fleet.peersToken())));
    }

    /** Git keeps no empty directories, which a clone has, so a pulled registry goes into an archive. */
    private void recordFiles(FleetNode birch, FleetNode douglas) throws IOException {
        Path files = Files.createDirectories(record.resolve("files")).toAbsolutePath();
        shell(
                douglas.directory().resolve("state"),
                "tar -czf %s/../pulled.tar.gz distribution && rm -r distribution".formatted(files));
        String kept = String.join(
                " ",
                Stream.of(birch, douglas)
                        .map(node -> "%1$s/etc %1$s/state %1$s/dynamic %1$s/haproxy".formatted(node.name()))
                        .toList());
        shell(
                RecordedFleet.ROOT,
                "find peers_token default.pem acme-ca.pem nodes-ca.pem birch/traefik.yaml %s -type f | xargs cp --parents -t %s"
                        .formatted(kept, files));
    }

    private static void shell(Path directory, String command) {
        Pki.Programs.Ended ended = Pki.Programs.run(directory, "sh", "-c", command);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }
}
