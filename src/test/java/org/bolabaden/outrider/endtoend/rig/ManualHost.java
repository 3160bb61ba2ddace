package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Collectors;

/** An installed node with the manual's name and address, its containers, and the shell in which its owner types. */
public final class ManualHost {
    /** Stands in for the program docker, as far as the installer's command {@code outrider} and the pages use it. */
    private static final String DOCKER = """
            #!/bin/sh
            case $1 in
                inspect) echo truefalse ;;
                exec)
                    while [ "$1" != /usr/bin/outrider ]; do
                        if [ "$1" = -e ]; then export "$2"; fi
                        shift
                    done
                    shift
                    exec %s "$@"
                    ;;
            esac
            """;

    private static final String SHELL = """
            set -o pipefail
            cd %s
            export PATH=$PWD/usr/local/bin:$PATH
            sudo() { "$@"; }
            scp() { cp "$@"; }
            curl() { command curl --noproxy '*' -m 10 --cacert %s "$@" --resolve '*:443:198.51.100.13'; }
            """;

    private final Fleet fleet;
    private final FleetNode node;
    private final ManualContainers containers;

    ManualHost(Fleet fleet, FleetNode node) throws IOException {
        this.fleet = fleet;
        this.node = node;
        containers = new ManualContainers(fleet, node);
        fleet.network().ip(node.name(), "addr add " + address(node) + "/24 dev eth0");
        String outrider =
                node.outrider().command().stream().map(ContainerScript::quoted).collect(Collectors.joining(" "));
        Files.setPosixFilePermissions(
                node.write("usr/local/bin/docker", DOCKER.formatted(outrider)),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** The manual's address of node1 is 10.8.0.1. */
    static String address(FleetNode node) {
        return "10.8.0." + node.name().substring("node".length());
    }

    public FleetNode node() {
        return node;
    }

    ManualContainers containers() {
        return containers;
    }

    Path etc() {
        return node.installed().path(InstalledNode.ETC);
    }

    /** The command as a script for bash, with this host's /etc/bolabaden in place of the machine's. */
    String script(String command) {
        // A path that already leads to another host's directory has no blank before it.
        return SHELL.formatted(node.directory(), fleet.pki().ca())
                + command.replace(" " + InstalledNode.ETC, " " + etc());
    }

    /** Adds to Traefik's static configuration, and restarts Traefik. */
    void addToTraefik(String text) {
        node.installed().traefikYml().add(text);
        node.traefik().kill();
        node.traefik().start();
    }
}
