package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.deployment.Deployment;
import org.bolabaden.outrider.fleet.Daemon;
import org.bolabaden.outrider.fleet.FleetNode;
import org.bolabaden.outrider.fleet.InstalledNode;
import org.bolabaden.outrider.fleet.NodeOutrider;

/** A node that the installer has made, with its owner's settings, two applications, and a disk and a clock that a story can spoil. */
final class Node implements VisitedEdge {
    /** The port of HAProxy's frontend for redis-main on each node. */
    static final int REDIS_FRONT = 6379;

    static final int REDIS = 6380;
    static final int SENTINEL = 26379;
    static final int SITE = 8080;
    static final int DOZZLE = 9999;

    // Debian's libfaketime; without it the loader says so and goes on, and the one test that needs it fails.
    private static final String FAKETIME = "/usr/$LIB/faketime/libfaketimeMT.so.1";
    private static final String CLOCK = InstalledNode.ETC + "/clock";
    private static final String DNS_KEY = InstalledNode.ETC + "/secrets/dns_key";

    private final FleetNode host;
    private final InstalledNode installed;
    private final Map<String, Daemon> applications = new HashMap<>();

    Node(FleetNode host) {
        this.host = host;
        installed = host.installed();
        nginx("site", SITE);
        nginx("dozzle", DOZZLE);
    }

    /** What the owner adds to the installer's files: the registry's repository, and the public DNS. */
    void configure(String repository, PublicDns dns) {
        host.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n");
        host.write(
                "etc/bolabaden/distribution.yaml",
                "method: git\nrepo: " + repository + "\ninterval: 1s\ntimeout: 10s\n");
        shell("install -m 640 -g 65532 \"$1\" \"$2\"", dns.key(), installed.path(DNS_KEY));
        installed.watcher().edit(text -> text + """
                # Each test is another death of the same backends within minutes, which would count as flapping.
                health_checks: {flap: off}
                dns:
                  provider: rfc2136
                  server: "%s:53"
                  zone: bolabaden.org
                  key_file: %s
                  names: ["*.bolabaden.org", bolabaden.org]
                  address: %s
                  interval: 5s
                  withdraw_on: {unhealthy_edge: {check: "http://127.0.0.1/", host: bolabaden.org, after: 5s}}
                """.formatted(PublicDns.ADDRESS, DNS_KEY, address()));
    }

    /** From its next start on, the sidecar's wall clock is off by what {@link #clock} says. */
    void fakeClock() throws IOException {
        Files.writeString(clock(), "+0\n");
        // The HAProxy that checks the sidecar's files hangs with libfaketime.
        Path wrapper =
                host.write("etc/bolabaden/bin/haproxy", "#!/bin/sh\nunset LD_PRELOAD\nexec /opt/bin/haproxy \"$@\"\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
        installed.override("outrider", """
                environment:
                  PATH: /etc/bolabaden/bin:/usr/bin:/bin
                  LD_PRELOAD: %s
                  FAKETIME_TIMESTAMP_FILE: %s
                  FAKETIME_CACHE_DURATION: 1
                  # Timers use the monotonic clock, which a jump of the wall clock must not move.
                  FAKETIME_DONT_FAKE_MONOTONIC: 1
                  # With libfaketime's monotonic fix, timed waits return at once and the sidecar spins.
                  FAKETIME_FORCE_MONOTONIC_FIX: 0
                """.formatted(FAKETIME, CLOCK));
    }

    /** The file from which libfaketime reads the offset of the sidecar's clock. */
    Path clock() {
        return installed.path(CLOCK);
    }

    /** The directories of the sidecar's state and of the proxies' files. */
    List<Path> disks() {
        return List.of(
                installed.pathOf("outrider", "/var/lib/outrider"),
                host.dynamic(),
                host.haproxy().rendered().getParent());
    }

    /** Moves each of {@link #disks} to a small tmpfs, which a test can safely fill. */
    void mountDisks() {
        // The shell's working directory stays the one below the mount, so cp copies its files, owner and mode.
        disks().forEach(disk ->
                shell("cd \"$1\" && mount -t tmpfs -o size=2m outrider-acceptance \"$1\" && cp -a . \"$1\"", disk));
    }

    /** Unmounts the disks, which discards their files. */
    void releaseDisks() {
        disks().forEach(disk -> shell("! mountpoint -q \"$1\" || umount -l \"$1\"", disk));
    }

    private void shell(String script, Path... arguments) {
        String[] words = Stream.concat(
                        Stream.of("-c", script, "sh"), Stream.of(arguments).map(Path::toString))
                .toArray(String[]::new);
        Pki.Programs.Ended ended = Pki.Programs.run(home(), "sh", words);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    String name() {
        return host.name();
    }

    @Override
    public String address() {
        return host.privateAddress();
    }

    Path home() {
        return host.directory();
    }

    InstalledNode installed() {
        return installed;
    }

    NodeOutrider sidecar() {
        return host.outrider();
    }

    /** Starts the sidecar, and waits until its API answers. */
    void startSidecar() {
        sidecar().start();
        await().atMost(TestCluster.PATIENCE)
                .until(() -> sidecar().get("/health/live").status() == 200);
    }

    /** The backend of that name as the sidecar reports it; missing if it reports none. */
    JsonNode backend(String name) {
        return sidecar()
                .json("/api/v1/backends")
                .valueStream()
                .filter(backend -> backend.path("backend").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    List<JsonNode> events() {
        return sidecar()
                .log()
                .lines()
                .filter(line -> line.startsWith("{") && line.endsWith("}"))
                .map(line -> new Sidecar.Answer(200, "", line).json())
                .toList();
    }

    /** The file that the sidecar renders for Traefik. */
    Path http() {
        return sidecar().rendered();
    }

    Path socket() {
        return host.haproxy().socket();
    }

    /** {@code site}, {@code dozzle}, or a service of compose.yaml. */
    Daemon program(String what) {
        return applications.containsKey(what) ? applications.get(what) : installed.program(what);
    }

    /** An nginx with its files in the node's directory of that name. */
    Daemon nginx(String what, String server) {
        Path file = host.write(what + "/nginx.conf", NginxConfiguration.of(server));
        return host.application(what, "nginx", "-p", file.getParent() + "/", "-c", file.toString(), "-e", "error.log");
    }

    private void nginx(String what, int port) {
        applications.put(what, nginx(what, """
                listen %d;
                location / { return 200 "served by %s\\n"; }
                location /_healthz { return 200 "ok\\n"; }
                """.formatted(port, name())));
    }

    Duration maxReplicaLag() {
        return setting("redis", "min-replicas-max-lag", ChronoUnit.SECONDS);
    }

    Duration sentinelDownAfter() {
        return setting("sentinel", "down-after-milliseconds redis-main", ChronoUnit.MILLIS);
    }

    private Duration setting(String service, String key, ChronoUnit unit) {
        String text = Deployment.text(installed.pathOf(service, "/data/" + service + ".conf"));
        String value = Pattern.compile(key + " (\\d+)")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return Duration.of(Long.parseLong(value), unit);
    }

    @Override
    public long traefikSince() {
        return host.traefik().startedAt().toEpochMilli();
    }

    @Override
    public String toString() {
        return name();
    }
}
