package org.bolabaden.outrider.endtoend.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A node's Traefik. Settings take effect at the next start. By default it has the installer's line, and is set up as
 * docs/reference/templates.md says.
 */
public final class NodeTraefik extends Daemon {
    /** Keys of an entry point: it believes the nodes' forwarded headers. */
    public static final String TRUSTS_HEADERS = "forwardedHeaders: {trustedIPs: [" + Fleet.NODE_ADDRESSES + "]}";

    /** Keys of an entry point: it takes the PROXY protocol from the nodes. */
    public static final String TRUSTS_PROXY = "proxyProtocol: {trustedIPs: [" + Fleet.NODE_ADDRESSES + "]}";

    /** Keys of an entry point that serves both hops. */
    public static final String TRUSTS_NODES = TRUSTS_PROXY + ", " + TRUSTS_HEADERS;

    private String line = ComposeServices.line("traefik");
    private List<String> entryPoints = List.of(
            "web: {address: ':80', " + TRUSTS_HEADERS + "}", "websecure: {address: ':443', " + TRUSTS_HEADERS + "}");
    private String settings = "api: {}";

    NodeTraefik(FleetNode node) {
        super(node, "traefik");
    }

    /**
     * The program of a line such as 3.7, which {@code .ci/traefik} fetches. The property {@code outrider.traefik.3.7}
     * names another.
     */
    public static Path program(String line) {
        String cache = System.getenv("OUTRIDER_CACHE");
        Path root = cache != null ? Path.of(cache) : Path.of(System.getProperty("user.home"), ".cache", "outrider");
        Path fetched = root.resolve("traefik").resolve(line).resolve("traefik");
        Path program = Path.of(System.getProperty("outrider.traefik." + line, fetched.toString()));
        Requirement.require(
                Files.isExecutable(program), "Traefik " + line + " is absent: run .ci/traefik with its release");
        return program;
    }

    /** 3.0, 3.6 or 3.7. */
    public NodeTraefik line(String other) {
        line = other;
        return this;
    }

    /** All entry points, each one line of YAML such as {@code web: {address: ':80'}}. */
    public NodeTraefik entryPoints(String... lines) {
        requireOwnFile();
        entryPoints = List.of(lines);
        return this;
    }

    /** The static configuration beside entry points, providers and log. It replaces {@code api: {}}. */
    public NodeTraefik settings(String yaml) {
        requireOwnFile();
        settings = yaml;
        return this;
    }

    private void requireOwnFile() {
        if (node().isInstalled()) {
            throw new IllegalStateException("this Traefik has the installer's file: edit installed().traefikYml()");
        }
    }

    @Override
    List<String> prepare() {
        if (node().isInstalled()) {
            return node().installed().traefikCommand(program(line));
        }
        Path file = node().write(
                        "traefik.yaml", """
                            global: {checkNewVersion: false, sendAnonymousUsage: false}
                            log: {level: WARN, noColor: true}
                            providers: {providersThrottleDuration: 200ms, file: {directory: %s, watch: true}}
                            entryPoints:
                              %s
                            %s
                            """.formatted(node().dynamic(), String.join("\n  ", entryPoints), settings));
        return List.of(program(line).toString(), "--configFile=" + file);
    }
}
