package org.bolabaden.outrider.core.config.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.support.secret.RegularFileReader;

/**
 * Checks commands, hosts and files that a registry names against its rights on this node. Each method returns the
 * reason for a refusal with both remedies, or empty if the use is allowed.
 *
 * @param rights what the registry may do
 */
public record RegistryRightsCheck(RegistryRights rights) {
    private static final String ALLOW = " under registry_may in watcher.yaml";

    public Optional<String> ofCommand(List<String> command) {
        return rights.runCommands()
                ? Optional.empty()
                : Optional.of("services.yaml may run no commands on this node, expected a check of another type, or"
                        + " run_commands: true" + ALLOW);
    }

    public Optional<String> ofHost(String host) {
        return rights.useLoopback() || !LoopbackHostMatcher.has(host)
                ? Optional.empty()
                : Optional.of(
                        "leads to this node's own loopback or link-local network, which services.yaml may not use here,"
                                + " expected a node's name or private address, or use_loopback: true" + ALLOW);
    }

    /**
     * Returns why the registry may not name this file, or empty if it may. It checks the file's type as well as its
     * path: the proxies read some of these files themselves, and would block forever on a pipe.
     */
    public Optional<String> ofFile(Path file) {
        if (!rights.mayRead(file) && !isReallyInside(file)) {
            String places = rights.places();
            return Optional.of(
                    places.isEmpty()
                            ? "services.yaml may read no files on this node, expected this key to be removed,"
                                    + " or the file's directory listed in read_files_in"
                                    + ALLOW
                            : "services.yaml may not read this file on this node, expected one in " + places
                                    + ", or its directory listed in read_files_in" + ALLOW);
        }
        return rights.readFilesIn().isPresent() && hasForeignLink(file)
                ? Optional.of("there is a link in its path that belongs to neither root nor the directory's owner,"
                        + " expected a path without that symbolic link")
                : RegularFileReader.fault(file);
    }

    /** Returns whether the file is in an allowed directory once links are resolved, as /var/run resolves to /run. */
    private boolean isReallyInside(Path file) {
        try {
            Path real = file.toRealPath();
            Path home = real.resolveSibling("");
            for (Path allowed : rights.readFilesIn().orElse(List.of())) {
                if (Files.isDirectory(allowed) && home.startsWith(allowed.toRealPath())) {
                    return true;
                }
            }
            return false;
        } catch (IOException notThere) {
            return false;
        }
    }

    /**
     * Looks for a link that neither root nor the directory's owner made. If others can write the directory, a user who
     * can push to the registry might plant one.
     */
    private boolean hasForeignLink(Path file) {
        for (Path allowed : rights.readFilesIn().orElse(List.of())) {
            for (Path part = file; part != null && part.startsWith(allowed); part = part.getParent()) {
                if (Files.isSymbolicLink(part) && !part.equals(allowed) && !isOfOwner(part, allowed)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isOfOwner(Path link, Path directory) {
        try {
            Object owner = Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS);
            return owner.equals(0) || owner.equals(Files.getAttribute(directory, "unix:uid"));
        } catch (IOException gone) {
            return false;
        }
    }
}
