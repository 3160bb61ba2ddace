package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Namespaces;

/** One host with a private and a public address. Its applications and its auth server run from the beginning. */
public final class FleetNode {
    /** A host that was rebooted has its boot id in this file of its directory. Until then it has the machine's. */
    static final String BOOT_ID = "boot_id";

    static final String KERNELS_BOOT_ID = "/proc/sys/kernel/random/boot_id";

    private static final int TLS_PORT = 9043;

    private final Fleet fleet;
    private final String name;
    private final int number;
    private final Path directory;
    private final Namespaces network;
    private final NamespaceSockets sockets;
    private final EchoApplication applications;
    private final List<WebServer> servers = new CopyOnWriteArrayList<>();
    private final List<Daemon> programs = new CopyOnWriteArrayList<>();
    private final NodeTraefik traefik;
    private final NodeHaproxy haproxy;
    private final NodeOutrider outrider;
    private boolean speaksTls;
    private volatile Optional<InstalledNode> installed = Optional.empty();

    FleetNode(Fleet fleet, String name, int number) throws IOException {
        this.fleet = fleet;
        this.name = name;
        this.number = number;
        directory = fleet.directory().resolve(name);
        Files.createDirectories(dynamic());
        Files.createDirectories(directory.resolve("haproxy"));
        network = fleet.network().host(name, number);
        network.ip(name, "addr add " + publicAddress() + "/24 dev eth0");
        network.ip(name, "route add local " + EchoApplication.NETWORK + " dev lo");
        sockets = new NamespaceSockets(network.file(name));
        applications = new EchoApplication(name);
        serve(EchoApplication.PORT, applications);
        serve(AuthServer.PORT, new AuthServer());
        traefik = new NodeTraefik(this);
        haproxy = new NodeHaproxy(this);
        outrider = new NodeOutrider(this, fleet);
    }

    /** Also its name in {@link Fleet#network}. */
    public String name() {
        return name;
    }

    public String privateAddress() {
        return Fleet.PRIVATE + number;
    }

    public String publicAddress() {
        return Fleet.PUBLIC + number;
    }

    public Path directory() {
        return directory;
    }

    /** The directory of Traefik's file provider. */
    public Path dynamic() {
        return isInstalled() ? installed().pathOf("traefik", "/etc/traefik/dynamic") : directory.resolve("dynamic");
    }

    public boolean isInstalled() {
        return installed.isPresent();
    }

    /** The installer's files and compose.yaml's services on this host. */
    public InstalledNode installed() {
        return installed.orElseThrow(() -> new IllegalStateException(name + " is not of Fleet.installed"));
    }

    /** An installed node's containers. */
    public StandInDocker docker() {
        return installed().docker();
    }

    /** The host keeps an etc/hosts or etc/resolv.conf that the test has written. */
    public void install(Installer installer, List<FleetNode> all) {
        Map.of("etc/hosts", "127.0.0.1 localhost\n", "etc/resolv.conf", "nameserver 127.0.0.1\n")
                .forEach((file, text) -> {
                    if (!Files.exists(directory.resolve(file))) {
                        write(file, text);
                    }
                });
        installed = Optional.of(installer.install(this, all, fleet.pki().ca()));
        network.ip(name, "addr add " + ContainerScript.HOST_GATEWAY + "/32 dev lo");
        if (!installer.orders()) {
            Departures.orderNothing(installed().watcher());
        }
        installed().startFilter();
    }

    public NodeTraefik traefik() {
        return traefik;
    }

    public NodeHaproxy haproxy() {
        return haproxy;
    }

    public NodeOutrider outrider() {
        return outrider;
    }

    /** The URL of a container on this node, whose answers have that name and what it was asked. */
    public String container(String container) {
        return applications.url(container);
    }

    /** A service for Traefik that leads to that container, as one line of YAML. */
    public String service(String container) {
        return "{loadBalancer: {servers: [{url: '%s'}]}}".formatted(container(container));
    }

    /** The same application at another port, which the test can stop by itself. */
    public WebServer serveContainers(int port) {
        return serve(port, applications);
    }

    /** The same application at one address alone. */
    public WebServer serveContainers(InetSocketAddress address) {
        return serve(address, applications);
    }

    /** A server of the test's own at that address alone. */
    public WebServer serve(InetSocketAddress address, WebServer.Handler handler) {
        try {
            WebServer server = new WebServer(sockets, address, handler);
            servers.add(server);
            return server;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The port at which the containers speak TLS themselves, from the first call on. */
    synchronized int tlsPort() {
        try {
            if (!speaksTls) {
                servers.add(new WebServer(
                        sockets, new InetSocketAddress(TLS_PORT), applications, Optional.of(fleet.certified())));
                speaksTls = true;
            }
            return TLS_PORT;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A server of the test's own at that port of all the node's addresses. */
    public WebServer serve(int port, WebServer.Handler handler) {
        return serve(new InetSocketAddress(port), handler);
    }

    /** A further program on this node, which the test starts. It is killed when the fleet is closed. */
    public Daemon application(String application, String... command) {
        Daemon program = new Daemon(this, application) {
            @Override
            List<String> prepare() {
                return List.of(command);
            }
        };
        programs.add(program);
        return program;
    }

    /**
     * Kills Outrider and the proxies, and gives the host a new boot id. The test starts them in the order that it
     * wants.
     */
    public void reboot() {
        List.of(outrider, haproxy, traefik).forEach(Daemon::kill);
        write(BOOT_ID, UUID.randomUUID() + "\n");
    }

    /** Wraps a command that runs in no container, so that it reads this host's boot id. */
    List<String> withBootId(List<String> command) {
        Path id = directory.resolve(BOOT_ID);
        if (!Files.exists(id)) {
            return command;
        }
        String script = "mount -n --bind \"$0\" " + KERNELS_BOOT_ID + " && exec \"$@\"";
        return Stream.concat(Stream.of("unshare", "--mount", "sh", "-c", script, id.toString()), command.stream())
                .toList();
    }

    /** A client on the node itself, such as a tunnel at 127.0.0.1; the test closes it. */
    public FleetClient client(String source) {
        return new FleetClient(sockets, source);
    }

    /** Gives Traefik a file that stands in for containers' labels. */
    public void label(String file, String yaml) {
        write(dynamic().resolve(file + ".yaml").toString(), yaml);
    }

    public void unlabel(String file) {
        try {
            Files.deleteIfExists(dynamic().resolve(file + ".yaml"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Writes a file below the node's directory, in one step for its readers. */
    public Path write(String path, String text) {
        try {
            Path file = directory.resolve(path);
            Files.createDirectories(file.getParent());
            Path next = Files.writeString(directory.resolve(file.getFileName() + ".next"), text);
            return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A command as run on this node, in its directory, without the machine's web proxy. */
    public ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(network.on(name, command)).directory(directory.toFile());
        builder.environment()
                .keySet()
                .removeIf(key -> key.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        return builder;
    }

    public void close() {
        List.of(outrider, haproxy, traefik).forEach(Daemon::kill);
        programs.forEach(Daemon::kill);
        installed.ifPresent(InstalledNode::close);
        servers.forEach(WebServer::close);
        sockets.close();
    }

    @Override
    public String toString() {
        return name;
    }

    /** Makes a port of this node reachable at the test's own loopback, as {@code ssh -L} does. */
    public ForwardedPort forward(String address, int port) throws IOException {
        return new ForwardedPort(sockets, new InetSocketAddress(address, port));
    }
}
