package org.bolabaden.outrider.oracle.certificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Installed nodes with a round's containers, in a network with their own name servers and their own Pebble. */
final class CertificateWorld implements AutoCloseable {
    private static final String INTERNET = "internet";
    private static final int HANDSHAKE_MILLIS = 5_000;
    private static final String HOSTS_BUNDLE = "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem";
    private static final String IMAGES_BUNDLE = "/etc/ssl/certs/ca-certificates.crt";

    final Fleet fleet;
    final NamespaceSockets sockets;
    private final CertificateRound round;
    private final NameServers servers;
    private final PebbleCa authority;
    private final SSLSocketFactory clients;

    CertificateWorld(Path directory, CertificateRound round, int nodes) throws IOException {
        this.round = round;
        fleet = new Fleet(Files.createDirectories(directory), nodes);
        fleet.network().host(INTERNET, 53);
        fleet.network().ip(INTERNET, "addr add " + SituationZones.IPV4 + "53/24 dev eth0");
        fleet.network().ip(INTERNET, "addr add " + SituationZones.IPV6 + "53/64 dev eth0 nodad");
        sockets = new NamespaceSockets(fleet.network().file(INTERNET));
        List<Integer> edges = IntStream.rangeClosed(11, 10 + nodes).boxed().toList();
        servers = new NameServers(fleet.network(), INTERNET, directory, new SituationZones(round, edges));
        authority = new PebbleCa(fleet.network(), INTERNET, directory, Duration.ofDays(90));
        clients = SystemTrustManager.context(Optional.of(authority.root())).getSocketFactory();
        serveAStrangersPage(directory);
        for (int number = 1; number <= nodes; number++) {
            FleetNode node = fleet.node(number);
            node.write("etc/resolv.conf", "nameserver " + NameServers.INNER + "\n");
            fleet.network().ip(node.name(), "addr add " + SituationZones.IPV6 + (10 + number) + "/64 dev eth0 nodad");
            fleet.network().address(node.name(), SituationZones.LAN);
        }
        fleet.install(new Installer().ordering(authority.roots()));
        fleet.nodes().forEach(round.entryPoints()::apply);
        round.situations().forEach(this::runContainer);
    }

    /** The old server and the home router answer every request with a page of their own. */
    private void serveAStrangersPage(Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve("page"), "HTTP/1.0 200 OK\r\nContent-Length: 6\r\n\r\nLog in");
        fleet.network()
                .start(
                        INTERNET,
                        directory.resolve("page.log"),
                        "socat",
                        "TCP-LISTEN:80,fork,reuseaddr",
                        "SYSTEM:head -c 1 >/dev/null; cat " + page);
    }

    private void runContainer(Situation site) {
        boolean everywhere = site.node() == 0 || fleet.nodes().size() == 1;
        for (FleetNode node : everywhere ? fleet.nodes() : List.of(fleet.node(site.node()))) {
            node.docker().run(site.id(), site.labels().of(site, round.entryPoints()));
        }
    }

    /** Starts the first node's Traefik alone, with a resolver for each kind of challenge. */
    void startOneTraefik() throws IOException {
        InstalledNode host = fleet.node(1).installed();
        giveAccountKeys(host);
        String acme = "caServer: 'https://%s:14000/dir', email: admin@example.org, keyType: EC256"
                .formatted(NameServers.RESOLVER);
        host.traefikYml().add("""
                certificatesResolvers:
                  http: {acme: {%1$s, storage: /var/lib/traefik/http.json, httpChallenge: {entryPoint: web}}}
                  alpn: {acme: {%1$s, storage: /var/lib/traefik/alpn.json, tlsChallenge: {}}}
                  dns: {acme: {%1$s, storage: /var/lib/traefik/dns.json, dnsChallenge: {provider: rfc2136, resolvers: ['%2$s:53']}}}
                """.formatted(acme, NameServers.RESOLVER));
        host.override("traefik", """
                environment:
                  RFC2136_NAMESERVER: '%s:53'
                  RFC2136_TSIG_KEY: owner
                  RFC2136_TSIG_ALGORITHM: hmac-sha256.
                  RFC2136_TSIG_SECRET: '%s'
                  RFC2136_POLLING_INTERVAL: '1'
                  RFC2136_SEQUENCE_INTERVAL: '2'
                  RFC2136_PROPAGATION_TIMEOUT: '20'
                """.formatted(NameServers.PROVIDER, servers.secret));
        fleet.node(1).traefik().start();
    }

    /** Traefik would make an RSA key of 4,096 bits for each resolver, which takes longer than all its orders. */
    private void giveAccountKeys(InstalledNode host) throws IOException {
        Pki.Programs.run(fleet.directory(), "openssl", "genrsa", "-traditional", "-out", "account.key", "2048");
        String key = Files.readString(fleet.directory().resolve("account.key")).replaceAll("-----.*-----|\\s", "");
        for (String resolver : List.of("http", "alpn", "dns")) {
            Path store = Files.writeString(
                    host.pathOf("traefik", "/var/lib/traefik/" + resolver + ".json"), """
                    {"%s": {"Account": {"Email": "admin@example.org", "PrivateKey": "%s", "KeyType": "EC256"}}}
                    """.formatted(resolver, key));
            Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rw-------"));
        }
    }

    void startFleet() throws IOException {
        for (FleetNode node : fleet.nodes()) {
            giveTheHostsAuthorities(node);
            if (round.records() != CertificateRound.Records.NONE) {
                keepRecords(node);
            }
        }
        fleet.start();
    }

    /**
     * Only the host knows Pebble's root, and its containers get the host's bundle as docs/reference/installer.md says.
     */
    private void giveTheHostsAuthorities(FleetNode node) throws IOException {
        node.write(HOSTS_BUNDLE.substring(1), Files.readString(authority.roots()));
        node.write(IMAGES_BUNDLE.substring(1), Files.readString(fleet.pki().ca()));
        String volume = "volumes: [{type: bind, source: %s, target: %s, read_only: true}]"
                .formatted(HOSTS_BUNDLE, IMAGES_BUNDLE);
        List.of("outrider", "traefik", "haproxy")
                .forEach(service -> node.installed().override(service, volume));
        node.installed()
                .watcher()
                .change(tree -> List.of("certificates", "discovery")
                        .forEach(key -> ((ObjectNode) tree.get(key)).remove("ca_file")));
    }

    private void keepRecords(FleetNode node) throws IOException {
        Path key = node.write("etc/bolabaden/secrets/dns.key", servers.key());
        Files.setAttribute(key, "unix:gid", 65_532);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
        String name = (round.records() == CertificateRound.Records.THE_WILDCARD ? "*." : "edge.") + SituationZones.ZONE;
        node.installed()
                .watcher()
                .add(
                        "dns: {provider: rfc2136, server: '%s:53', zone: %s, key_file: /etc/bolabaden/secrets/dns.key, names: ['%s'], address: %s, adopt: true}"
                                .formatted(NameServers.PROVIDER, SituationZones.ZONE, name, node.publicAddress()));
    }

    /** Returns true if every node shows a certificate for the name that leads to Pebble's root. */
    boolean shows(String name) {
        return fleet.nodes().stream().allMatch(node -> shows(node, name));
    }

    private boolean shows(FleetNode node, String name) {
        try (Socket plain = sockets.client().socket()) {
            plain.connect(new InetSocketAddress(node.publicAddress(), 443), HANDSHAKE_MILLIS);
            plain.setSoTimeout(HANDSHAKE_MILLIS);
            // In TLS 1.3 the client's handshake ends well, even if the server misses a client certificate.
            SSLSocket tls = (SSLSocket) clients.createSocket(plain, name, 443, true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public void close() {
        sockets.close();
        fleet.close();
    }
}
