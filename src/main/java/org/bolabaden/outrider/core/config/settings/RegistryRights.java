package org.bolabaden.outrider.core.config.settings;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;

/**
 * What a registry may do on this node besides naming services: {@code registry_may} of watcher.yaml. Anyone who can
 * push to the registry has these rights on each node that grants them.
 *
 * @param runCommands whether checks may be commands
 * @param readFilesIn the directories that may hold the passwords and certificates that the registry names; empty:
 *     anywhere
 * @param useLoopback whether the registry may name this node's loopback addresses and link-local addresses
 */
public record RegistryRights(boolean runCommands, Optional<List<Path>> readFilesIn, boolean useLoopback) {
    /** All rights, which is the default for a registry that is not distributed. */
    public static final RegistryRights EVERYTHING = new RegistryRights(true, Optional.empty(), true);

    /** No rights: the registry may only name services. */
    public static final RegistryRights NOTHING = new RegistryRights(false, Optional.of(List.of()), false);

    /**
     * The address that Debian gives a machine's own name in /etc/hosts. A server that listens on all addresses answers
     * there, but one that listens on 127.0.0.1 does not.
     */
    private static final String OWN_NAME = "127.0.1.1";

    public RegistryRights {
        readFilesIn = readFilesIn.map(List::copyOf);
    }

    /**
     * Returns whether the path is below an allowed directory, judged by its text only. A path with {@code ..} is
     * refused.
     */
    boolean mayRead(Path file) {
        boolean climbs =
                Stream.iterate(file, part -> part != null, Path::getParent).anyMatch(part -> part.endsWith(".."));
        return readFilesIn
                .map(directories -> !climbs
                        && directories.stream()
                                .anyMatch(directory -> absolute(file).startsWith(absolute(directory))
                                        && !absolute(file).equals(absolute(directory))))
                .orElse(true);
    }

    /**
     * Returns the addresses of a name that may be connected to. Names are resolved long after the registry was read,
     * and may point elsewhere by then. This node's own name often resolves to loopback; it is then given an address
     * that reaches only servers that listen on all addresses.
     *
     * @param ownName whether the name is a name of this node
     * @return an empty list if the registry may use none of the addresses
     */
    public List<InetAddress> mayUse(boolean ownName, List<InetAddress> found) {
        if (useLoopback) {
            return found;
        }
        List<InetAddress> others = found.stream()
                .filter(address -> !LoopbackHostMatcher.has(address))
                .toList();
        return others.isEmpty() && ownName ? List.of(InetAddress.ofLiteral(OWN_NAME)) : others;
    }

    /** Returns whether all of the addresses are allowed, as they must be for a proxy that may pick any of them. */
    public boolean mayBeTaken(List<InetAddress> found) {
        InetAddress ownName = InetAddress.ofLiteral(OWN_NAME);
        return useLoopback
                || found.stream().noneMatch(address -> LoopbackHostMatcher.has(address) && !address.equals(ownName));
    }

    /** Returns the allowed directories as text for a message. */
    String places() {
        return readFilesIn.orElse(List.of()).stream().map(Path::toString).collect(Collectors.joining(" or "));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
