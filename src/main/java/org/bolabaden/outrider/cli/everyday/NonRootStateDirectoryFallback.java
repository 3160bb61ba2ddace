package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.files.DurableDirectory;

/** Finds a place for the state of a plain user who follows a HAProxy, and who may not write /var/lib/outrider. */
final class NonRootStateDirectoryFallback {
    private NonRootStateDirectoryFallback() {}

    static ConfigurationDirectory ifNeeded(ConfigurationDirectory directory, Map<String, String> environment)
            throws ConfigurationException {
        NodeSettings settings = directory.settings();
        Path usual = NodeSettings.USUAL_STATE_DIR;
        if (!settings.haproxy().followed()
                || !settings.stateDir().equals(usual)
                || Files.isWritable(Files.exists(usual) ? usual : usual.resolveSibling(""))) {
            return directory;
        }
        return ownUid().flatMap(uid -> Stream.of(
                                Path.of(environment.getOrDefault("XDG_STATE_HOME", ""), "outrider"),
                                Path.of(environment.getOrDefault("HOME", ""), ".local/state/outrider"),
                                Path.of("/var/tmp/outrider-" + uid))
                        .filter(place -> place.isAbsolute() && makeOwn(place, uid))
                        .findFirst())
                .map(place -> directory.with("OUTRIDER_STATE_DIR", place.toString()))
                .orElse(directory);
    }

    private static Optional<Object> ownUid() {
        try {
            return Optional.of(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException noProc) {
            return Optional.empty();
        }
    }

    /** Another user may have made a directory or a link of that name in /var/tmp. */
    private static boolean makeOwn(Path place, Object uid) {
        try {
            Files.createDirectories(place, DurableDirectory.PRIVATE);
            return Files.getAttribute(place, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                            .equals(uid)
                    && Files.isWritable(place);
        } catch (IOException refused) {
            return false;
        }
    }
}
