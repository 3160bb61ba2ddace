package org.bolabaden.outrider.endtoend.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What stands in for a service's image: this machine's {@code /usr}, and programs from elsewhere.
 *
 * @param files the files and directories that the programs need; a container sees them at the same paths, and cannot
 *     write them
 * @param onPath programs that a container finds by their file names
 * @param entrypoint goes before the service's command
 */
public record Image(List<Path> files, List<Path> onPath, List<String> entrypoint, Map<String, String> environment) {
    /** For programs that Debian has installed. */
    static final Image DEBIAN = new Image(List.of(), List.of(), List.of(), Map.of());

    /** The Redis of {@code .ci/redis}, or Debian's where that could not be fetched. */
    static Image redis() {
        Path home = ComposeServices.cached("redis/8.6");
        List<Path> programs = List.of(home.resolve("bin/redis-server"), home.resolve("bin/redis-sentinel"));
        return programs.stream().allMatch(Files::isExecutable)
                ? new Image(List.of(home), programs, List.of(), Map.of())
                : DEBIAN;
    }

    static Image traefik(Path program) {
        return new Image(List.of(program), List.of(program), List.of("traefik"), Map.of());
    }

    /** The HAProxies of {@code .ci/haproxy-versions} have their libraries beside them. */
    static Image haproxy(Path program) {
        return new Image(List.of(program.getParent()), List.of(program), List.of(), Map.of());
    }

    /** As Dockerfile.edge. The command is a native executable, or {@code java} with options and a jar. */
    static Image outrider(List<String> command, Path haproxy) {
        Path first = Path.of(command.getFirst());
        List<Path> files = new ArrayList<>(List.of(haproxy.getParent()));
        if (command.contains("-jar")) {
            files.add(first.getParent().getParent());
            files.add(Path.of(command.get(command.indexOf("-jar") + 1)).getParent());
        } else {
            files.add(first);
        }
        return new Image(
                files,
                List.of(haproxy),
                command,
                Map.of("OUTRIDER_CONFIG", InstalledNode.ETC, "HOME", "/var/lib/outrider"));
    }
}
