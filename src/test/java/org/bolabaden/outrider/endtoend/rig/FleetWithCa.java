package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;

/**
 * Nodes without a certificate, a Pebble that they order from, and a BIND in which shop.example.org leads to all of
 * them, and at-NODE.example.org to one.
 */
public final class FleetWithCa implements AutoCloseable {
    public static final String SHOP = "shop.example.org";
    public static final String DIRECTORY = "https://" + PublicDns.ADDRESS + ":14000/dir";

    private static final String HOST = "internet";

    public final Fleet fleet;
    public final PublicDns dns;
    public final PebbleCa ca;
    private final String externalAccount;

    public FleetWithCa(Path directory, int count) throws IOException {
        this(directory, count, false);
    }

    public FleetWithCa(Path directory, int count, boolean demandsExternalAccount) throws IOException {
        fleet = new Fleet(directory, count);
        fleet.network().host(HOST, 53);
        String records = fleet.nodes().stream()
                .map(node -> "shop IN A %2$s\nat-%1$s IN A %2$s".formatted(node.name(), node.privateAddress()))
                .collect(Collectors.joining("\n"));
        dns = new PublicDns(fleet.network(), HOST, directory, Map.of("example.org", records));
        ca = new PebbleCa(fleet.network(), HOST, directory, Duration.ofDays(45), demandsExternalAccount);
        externalAccount = demandsExternalAccount
                ? ", external_account: {key_id: customer, key_file: %s}"
                        .formatted(Files.writeString(directory.resolve("eab.key"), PebbleCa.EXTERNAL_KEY))
                : "";
        serveShop("");
        Path resolver = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + PublicDns.ADDRESS + "\n");
        for (FleetNode node : fleet.nodes()) {
            node.unlabel("tls");
            node.outrider().unset("discovery").set("traefik", "{http_entrypoint: web, https_entrypoint: websecure}");
            node.outrider().mounting("--bind " + resolver + " /etc/resolv.conf");
        }
    }

    public void serveShop(String aliases) {
        // A check that times out on a busy machine would fail requests, whatever the certificates do.
        fleet.services("http: {%s: {%s check: {type: tcp, interval: 10s, timeout: 8s}, backends: ['127.0.0.1:%d']}}"
                .formatted(SHOP, aliases.isEmpty() ? "" : "aliases: [" + aliases + "],", EchoApplication.PORT));
    }

    public void letOrder(FleetNode node) {
        node.outrider()
                .set(
                        "certificates",
                        "{email: admin@example.org, directory: '%s', ca_file: %s%s}"
                                .formatted(DIRECTORY, ca.own(), externalAccount));
    }

    /**
     * Requests the shop from that node with curl, trusting only the test CA. Returns the status or curl's error.
     */
    public String request(FleetNode node) {
        return Commands.on(
                        fleet,
                        Fleet.CLIENTS,
                        List.of(
                                "curl",
                                "-sS",
                                "-m",
                                "60",
                                "--noproxy",
                                "*",
                                "-o",
                                "/dev/null",
                                "-w",
                                "%{http_code}",
                                "--cacert",
                                ca.root().toString(),
                                "--connect-to",
                                "::" + node.publicAddress() + ":",
                                "https://" + SHOP + "/"))
                .text()
                .strip();
    }

    public void awaitTrusted(FleetNode node) {
        Reports.eventually(() -> assertThat(request(node)).as(this::logs).isEqualTo("200"));
    }

    String shownBy(FleetNode node) throws IOException {
        try (FleetClient client = fleet.newClient(Source.STRANGER)) {
            return client.fingerprintAt(node.publicAddress(), ClientRequest.of("https://" + SHOP + "/"));
        }
    }

    /** Waits until all nodes show one certificate that is not that one, and returns its fingerprint. */
    public String awaitAllShowAnother(String before) throws IOException {
        Reports.eventually(() -> {
            Set<String> shown = new HashSet<>();
            for (FleetNode node : fleet.nodes()) {
                shown.add(shownBy(node));
            }
            assertThat(shown).as(this::logs).hasSize(1).doesNotContain(before);
        });
        return shownBy(fleet.node(1));
    }

    /** The nodes' events about certificates. */
    public String logs() {
        return fleet.nodes().stream()
                .flatMap(node -> node.outrider().log().lines())
                .filter(line -> line.contains("certificate") || !line.contains("\"level\":\"info\""))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        fleet.close();
    }
}
