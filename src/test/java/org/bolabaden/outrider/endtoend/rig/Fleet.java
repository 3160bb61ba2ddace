package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * Up to seven nodes and their clients, in a network of their own: alder, birch and cedar have the private addresses
 * 10.99.0.11 to 13 and the public ones 198.51.100.11 to 13. Each fleet has its own namespaces, so several can run at
 * once. Needs root.
 *
 * <p>The nodes of {@link #installed} run what the installer writes. The constructor's nodes are for tests of other
 * set-ups.
 *
 * <p>A test sets up the nodes' programs, gives them labels, calls {@link #start}, and asks as a {@link #client}.
 */
public final class Fleet implements AutoCloseable {
    public static final String NODE_ADDRESSES = "10.99.0.11, 10.99.0.12, 10.99.0.13";
    public static final String PRIVATE_NETWORK = "10.99.0.0/24";

    static final String PRIVATE = "10.99.0.";
    public static final String PUBLIC = "198.51.100.";

    private static final List<String> NAMES = List.of("alder", "birch", "cedar", "douglas", "elm", "fir", "ginkgo");
    public static final String CLIENTS = "visitors";

    private final Path directory;
    private final Namespaces network;
    private final Pki pki;
    private final List<FleetNode> hosts = new ArrayList<>();
    private final List<FleetNode> nodes;
    private final NamespaceSockets clientSockets;
    private final Map<Source, FleetClient> clients = new EnumMap<>(Source.class);
    private final Thread closeAtExit = new Thread(this::stopAll);
    private Pki.Issued certificate;
    private SSLSocketFactory certified;
    private Optional<Installer> installer = Optional.empty();

    /** That many nodes, with a certificate for {@code *.example.org}. No Traefik, HAProxy or Outrider runs yet. */
    public Fleet(Path directory, int count) throws IOException {
        this(directory, NAMES.subList(0, count));
    }

    /** The same with other names. A name also names a network interface, so it has at most 15 characters. */
    public Fleet(Path directory, List<String> names) throws IOException {
        requireRoot();
        this.directory = directory;
        pki = new Pki(directory.resolve("authority"));
        Files.writeString(peersToken(), UUID.randomUUID().toString());
        Files.setPosixFilePermissions(peersToken(), PosixFilePermissions.fromString("rw-------"));
        network = new Namespaces();
        Runtime.getRuntime().addShutdownHook(closeAtExit);
        network.host(CLIENTS, 50);
        network.ip(CLIENTS, "addr add " + Source.STRANGER.address() + "/24 dev eth0");
        network.ip(CLIENTS, "addr add " + Source.CDN.address() + "/24 dev eth0");
        clientSockets = new NamespaceSockets(network.file(CLIENTS));
        for (String name : names) {
            hosts.add(new FleetNode(this, name, 11 + hosts.size()));
        }
        nodes = List.copyOf(hosts);
        certify("*.example.org");
        services("");
    }

    /**
     * That many nodes that {@code bootstrap.sh} has made with its defaults. No Traefik, HAProxy or Outrider runs yet.
     */
    public static Fleet installed(Path directory, int count) throws IOException {
        return new Fleet(directory, count).install(new Installer());
    }

    /** Runs the installer on all nodes, and later on each outsider. If that fails, it closes the fleet. */
    public Fleet install(Installer responses) {
        installer = Optional.of(responses);
        try {
            CompletableFuture.allOf(nodes.stream()
                            .map(node -> CompletableFuture.runAsync(
                                    () -> node.install(responses, nodes), Thread::startVirtualThread))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException failed) {
            close();
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
        if (!responses.orders()) {
            nodes.forEach(this::giveCertificate);
        }
        return this;
    }

    /** Skips the test without root; with {@code CI=true} it fails. */
    public static void requireRoot() {
        Requirement.require(
                "root".equals(System.getProperty("user.name")),
                "network namespaces need root: run as root to test this");
    }

    public List<FleetNode> nodes() {
        return nodes;
    }

    /** Counted from 1. */
    public FleetNode node(int number) {
        return nodes.get(number - 1);
    }

    /** One more host in the network that is no node of the fleet; the test starts its programs. */
    public FleetNode outsider(String name) throws IOException {
        FleetNode host = new FleetNode(this, name, 21 + hosts.size());
        hosts.add(host);
        installer.ifPresent(responses -> host.install(
                responses, Stream.concat(nodes.stream(), Stream.of(host)).toList()));
        giveCertificate(host);
        return host;
    }

    /** Gives all Traefiks one default certificate for those names, in their file {@code tls}. */
    public void certify(String... names) {
        certify(pki.issue("edge", "DNS:" + String.join(",DNS:", names)));
    }

    /** Gives all Traefiks that certificate in the same way. */
    public void certify(Pki.Issued issued) {
        certificate = issued;
        hosts.forEach(this::giveCertificate);
    }

    /** Writes the services.yaml of all nodes: the version, the nodes, and then that text. */
    public void services(String yaml) {
        String listed = nodes.stream()
                .map(node -> "%s: {address: %s}".formatted(node.name(), node.privateAddress()))
                .collect(Collectors.joining(", "));
        services(listed, yaml);
    }

    /** Writes the services.yaml of all nodes, with {@code listed} as the entries of {@code nodes}. */
    public void services(String listed, String yaml) {
        String text = "version: 1\nnodes: {%s}\n%s\n".formatted(listed, yaml);
        if (installer.isPresent()) {
            nodes.forEach(node -> node.installed().registry().edit(_ -> text));
            return;
        }
        try {
            Path next = Files.writeString(directory.resolve("services.next"), text);
            Pki.exchange(next, servicesFile());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Gives all nodes HAProxy 2.6 and Traefik 3.6 in place of the lines that the installer pins. */
    public Fleet withOlderProxies() {
        for (FleetNode node : nodes) {
            node.haproxy().program(HaproxyVersion.V2_6.program());
            node.traefik().line("3.6");
        }
        return this;
    }

    /** Sets all nodes up for the hop by the PROXY protocol: a HAProxy, and both entry points trust the nodes. */
    public Fleet withProxyHop() {
        for (FleetNode node : nodes) {
            node.outrider().withHaproxy();
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + NodeTraefik.TRUSTS_PROXY + "}",
                            "websecure: {address: ':443', " + NodeTraefik.TRUSTS_PROXY + "}");
        }
        return this;
    }

    /**
     * Starts each node's Traefik and Outrider, its HAProxy where Outrider drives one, and its Redis if it has one. The
     * test waits for what it needs.
     */
    public void start() {
        for (String service : List.of("redis", "sentinel")) {
            nodes.stream()
                    .filter(node -> node.isInstalled() && node.installed().runs(service))
                    .forEach(node -> node.installed().program(service).start());
        }
        nodes.forEach(node -> node.traefik().start());
        nodes.forEach(node -> node.outrider().start());
        nodes.stream()
                .filter(node -> node.outrider().drivesHaproxy())
                .forEach(node -> node.haproxy().start());
    }

    /** The fleet's client from there. */
    public FleetClient client(Source source) {
        return clients.computeIfAbsent(source, this::newClient);
    }

    /** A further client, for another thread; the test closes it. */
    public FleetClient newClient(Source source) {
        return newClient(source.address());
    }

    /** The same from an address that the test has given to the host {@link #CLIENTS}. */
    public FleetClient newClient(String address) {
        return new FleetClient(clientSockets, address, this::certified);
    }

    /** TLS with a certificate of the fleet's CA, for clients and for containers. */
    synchronized SSLSocketFactory certified() {
        if (certified == null) {
            certified = TlsContexts.presenting(pki.issue("visitor", "DNS:*.example.org"));
        }
        return certified;
    }

    public Path directory() {
        return directory;
    }

    public Namespaces network() {
        return network;
    }

    public Pki pki() {
        return pki;
    }

    public Pki.Issued certificate() {
        return certificate;
    }

    /** Trusts the fleet's CA alone. */
    public X509TrustManager trust() {
        return (X509TrustManager) PemFiles.cas(pki.ca())[0];
    }

    public Path servicesFile() {
        return directory.resolve("services.yaml");
    }

    public Path peersToken() {
        return directory.resolve("peers_token");
    }

    private void giveCertificate(FleetNode host) {
        if (host.isInstalled()) {
            InstalledNode installed = host.installed();
            host.label(
                    "tls",
                    "tls: {certificates: [{certFile: %s, keyFile: %s}]}"
                            .formatted(
                                    installed.giveTraefik(certificate.certificate()),
                                    installed.giveTraefik(certificate.key())));
            return;
        }
        String files = "{certFile: %s, keyFile: %s}".formatted(certificate.certificate(), certificate.key());
        // With sniStrict, Traefik looks for the name in the list alone.
        host.label("tls", "tls: {certificates: [%s], stores: {default: {defaultCertificate: %1$s}}}".formatted(files));
    }

    private void stopAll() {
        hosts.forEach(FleetNode::close);
        network.close();
    }

    @Override
    public void close() {
        if (!Runtime.getRuntime().removeShutdownHook(closeAtExit)) {
            return;
        }
        clients.values().forEach(FleetClient::close);
        clientSockets.close();
        stopAll();
    }
}
