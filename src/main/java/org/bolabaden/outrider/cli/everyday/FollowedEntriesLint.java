package org.bolabaden.outrider.cli.everyday;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.offline.SidecarHaproxySocketLookup;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/** Lets {@code lint} check a services.yaml that is written for {@code run --haproxy}, while no such sidecar runs. */
final class FollowedEntriesLint {
    static final String NOTE = "note: services.yaml has entries without 'backends', so it is checked as for"
            + " 'outrider run --haproxy SOCKET'; each needs a backend of its name in haproxy.cfg";
    private static final String NO_SOCKET = "/nonexistent/haproxy.sock";

    private FollowedEntriesLint() {}

    /**
     * Returns the files as {@code run --haproxy} reads them, if they name no proxy, have a tcp entry without backends,
     * and make more sense that way. An entry with a port is wrong either way, so it is told that it lacks its backends.
     *
     * @param errors the errors of the files as they are
     */
    static Optional<ConfigurationDirectory> of(ConfigurationDirectory directory, List<ConfigurationError> errors) {
        try {
            if (errors.stream().noneMatch(FollowedEntriesLint::lacksTcpBackends)
                    || SidecarHaproxySocketLookup.namesProxy(directory.settings())
                    || directory.distribution().isPresent()) {
                return Optional.empty();
            }
        } catch (ConfigurationException reportedAnyway) {
            return Optional.empty();
        }
        return Optional.of(directory.following(NO_SOCKET))
                .filter(following -> following.lint().size() < errors.size());
    }

    private static boolean lacksTcpBackends(ConfigurationError error) {
        return error.message().startsWith("tcp.") && error.message().contains("'backends' is missing");
    }
}
