package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * Three installed nodes with Redis and one healthy site. Their names are in a BIND, and they order their certificates
 * from a Pebble.
 */
public final class UserErrorFleet implements AutoCloseable {
    static final int REDIS = 6380;
    static final int SENTINEL = 26379;

    /** The public address of the host that runs BIND and Pebble. It is no node, and serves no site. */
    static final String OTHER_SERVER = Fleet.PUBLIC + 53;

    public static final String SITE = "home.example.org";
    private static final String INTERNET = "internet";

    private final Installer installer = new Installer().with("--profiles=edge redis");
    private final Fleet fleet;
    private final PublicDns dns;
    private final PebbleCa ca;

    public UserErrorFleet(Path directory) throws IOException {
        fleet = new Fleet(directory, 3);
        try {
            fleet.network().host(INTERNET, 53).ip(INTERNET, "addr add " + OTHER_SERVER + "/24 dev eth0");
            dns = new PublicDns(fleet.network(), INTERNET, directory, Map.of("example.org", homeRecords()));
            ca = new PebbleCa(fleet.network(), INTERNET, directory, Duration.ofDays(90));
            fleet.nodes().forEach(node -> node.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n"));
            fleet.install(installer.ordering(ca.roots()));
            start();
        } catch (IOException | RuntimeException | AssertionError failed) {
            fleet.close();
            throw failed;
        }
    }

    private String homeRecords() {
        return fleet.nodes().stream()
                .map(node -> "home IN A " + node.publicAddress())
                .collect(Collectors.joining("\n"));
    }

    private void start() throws IOException {
        for (FleetNode node : fleet.nodes()) {
            // As with a private CA, only the installer's ca_file has the certificate of Pebble's own endpoint.
            Files.writeString(node.installed().path(InstalledNode.TRUSTED), Files.readString(ca.root()));
        }
        fleet.node(1).docker().run("home", "traefik.http.routers.home.rule=Host(`" + SITE + "`)");
        fleet.start();
    }

    public Fleet fleet() {
        return fleet;
    }

    public X509TrustManager trust() {
        return (X509TrustManager) PemFiles.cas(ca.root())[0];
    }

    /** The file with the key that may update the zone. */
    public Path dnsKey() {
        return dns.key();
    }

    /** The file with the certificate of the CA's own endpoint. */
    Path caCertificate() {
        return ca.own();
    }

    /** Replaces the A records of a host of the zone. */
    public void setRecords(String label, List<String> addresses) {
        String name = label + ".example.org";
        String script = "server " + PublicDns.ADDRESS + "\nupdate delete " + name + " A\n"
                + addresses.stream()
                        .map(address -> "update add " + name + " 1 A " + address + "\n")
                        .collect(Collectors.joining())
                + "send\n";
        Path file = fleet.node(1).write("nsupdate.txt", script);
        Pki.Programs.Ended ended =
                Commands.on(fleet, INTERNET, List.of("nsupdate", "-k", dns.key().toString(), file.toString()));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    String redisPassword() {
        return installer.redisPassword();
    }

    /** Sends a command to a Redis or a Sentinel of the fleet, and returns the response. */
    String redis(String address, int port, String command) {
        List<String> words = new ArrayList<>(List.of("env", "REDISCLI_AUTH=" + redisPassword()));
        words.addAll(List.of("redis-cli", "-h", address, "-p", Integer.toString(port)));
        words.addAll(List.of(command.split(" ", -1)));
        return Commands.on(fleet, Fleet.CLIENTS, words).text();
    }

    /** Returns the nodes whose Redis is a replica. A busy machine can make the Sentinels move the primary. */
    List<FleetNode> replicas() {
        return fleet.nodes().stream()
                .filter(node -> redis(node.privateAddress(), REDIS, "ROLE").startsWith("slave"))
                .toList();
    }

    @Override
    public void close() {
        fleet.close();
    }
}
