package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.deployment.Deployment;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;

/** A node that the installer has made, with its owner's settings, and a disk and a clock that a story can spoil. */
final class InstallersNode extends Node {
    // Debian's libfaketime; without it the loader says so and goes on, and the one test that needs it fails.
    private static final String FAKETIME = "/usr/$LIB/faketime/libfaketimeMT.so.1";
    private static final String CLOCK = InstalledNode.ETC + "/clock";
    private static final String DNS_KEY = InstalledNode.ETC + "/secrets/dns_key";

    private final InstalledNode installed;

    InstallersNode(FleetNode host) {
        super(host);
        installed = host.installed();
    }

    /** What the owner adds to the installer's files: the registry's repository, and the public DNS. */
    void configure(String repository, PublicDns dns) {
        host().write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n");
        host().write(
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
        Path wrapper = host().write(
                        "etc/bolabaden/bin/haproxy", "#!/bin/sh\nunset LD_PRELOAD\nexec /opt/bin/haproxy \"$@\"\n");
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
                host().dynamic(),
                host().haproxy().rendered().getParent());
    }

    /** Moves each of {@link #disks} to a small tmpfs, which a test can safely fill. */
    void mountDisks() {
        // The shell's working directory stays the one below the mount, so cp copies its files, owner and mode.
        disks().forEach(disk ->
                shell("cd \"$1\" && mount -t tmpfs -o size=2m outrider-acceptance \"$1\" && cp -a . \"$1\"", disk));
    }

    /** Unmounts the disks, which discards their files. */
    @Override
    void release() {
        disks().forEach(disk -> shell("! mountpoint -q \"$1\" || umount -l \"$1\"", disk));
    }

    private void shell(String script, Path... arguments) {
        String[] words = Stream.concat(
                        Stream.of("-c", script, "sh"), Stream.of(arguments).map(Path::toString))
                .toArray(String[]::new);
        Pki.Programs.Ended ended = Pki.Programs.run(home(), "sh", words);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    InstalledNode installed() {
        return installed;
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
        return host().traefik().startedAt().toEpochMilli();
    }

    @Override
    List<String> redisServers(TestCluster stage) {
        return stage.output(
                        name(),
                        List.of(
                                "sh",
                                "-c",
                                "echo 'show servers state redis-main' | socat - UNIX-CONNECT:"
                                        + host().haproxy().socket()))
                .lines()
                .map(line -> line.split(" "))
                // Up, and in no kind of maintenance or drain.
                .filter(columns -> columns.length > 8
                        && columns[1].equals("redis-main")
                        && !columns[3].equals(ServerRef.WAITING)
                        && columns[5].equals("2")
                        && (Integer.parseInt(columns[6]) & (1 | 2 | 8 | 16 | 32)) == 0)
                .map(columns -> columns[4])
                .toList();
    }

    @Override
    List<String> stack() {
        return List.of("redis", "sentinel", "haproxy", "traefik");
    }

    @Override
    Daemon ofStack(String what) {
        return installed.program(what);
    }

    @Override
    String backendAt(int port) {
        return name() + ":" + port;
    }

    @Override
    String serverAt(int port) {
        return address() + ":" + port;
    }

    @Override
    Path http() {
        return sidecar().rendered();
    }

    /** That node, for a story that needs the installer's files. */
    static InstallersNode of(Node node) {
        return (InstallersNode) node;
    }
}
