package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings of distribution.yaml, which say how the registry gets to this node.
 *
 * @param method the method of distribution
 * @param git the repository; present only for {@link Method#GIT}
 */
public record DistributionSettings(Method method, Optional<Git> git) {
    /** No distribution: another program delivers the files, and writes each one in a single step. */
    public static final DistributionSettings NONE = new DistributionSettings(Method.NONE, Optional.empty());

    /** The methods by which the registry gets to a node. */
    public enum Method {
        PEERS,
        GIT,
        RSYNC,
        SYNCTHING,
        NONE;

        /** Returns the method's name as distribution.yaml spells it. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns whether an external program writes the files gradually, without regard for Outrider reading them. */
        public boolean writesUnderUs() {
            return this == RSYNC || this == SYNCTHING;
        }
    }

    /**
     * The git repository that the registry is pulled from.
     *
     * @param repo a URL or path, without a password
     * @param branch the branch to follow
     * @param path the registry's directory in the repository; empty for the root
     * @param interval the time between fetches; 1 s to 1 day
     * @param timeout the limit for each git command
     * @param keyFile the private key for ssh
     * @param knownHostsFile the only host keys to accept; if empty, the first key seen is accepted
     * @param tokenFile the file with the password for https
     * @param allowedSignersFile the signers whose commits are accepted; if empty, every commit is accepted
     */
    public record Git(
            String repo,
            String branch,
            Optional<String> path,
            Duration interval,
            Duration timeout,
            Optional<Path> keyFile,
            Optional<Path> knownHostsFile,
            Optional<Path> tokenFile,
            Optional<Path> allowedSignersFile) {}

    /** Returns the directory in which fetched registries are kept. */
    public static Path home(Path stateDir) {
        return stateDir.resolve("distribution");
    }

    /** Returns the path of the link to the directory of the current commit. */
    public static Path current(Path stateDir) {
        return home(stateDir).resolve("current");
    }
}
