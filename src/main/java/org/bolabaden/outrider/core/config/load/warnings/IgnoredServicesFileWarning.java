package org.bolabaden.outrider.core.config.load.warnings;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/**
 * Detects a services.yaml that Outrider does not read. bootstrap.sh keeps the registry in {@code registry/}, and makes
 * services.yaml a link to it. {@code sed -i}, {@code mv} and rsync replace that link by a file, whose edits would then
 * be ignored in silence.
 */
public final class IgnoredServicesFileWarning {
    private IgnoredServicesFileWarning() {}

    /** Names the file that has replaced the link, with the remedy; empty if there is none. */
    public static Optional<String> of(NodeSettings settings) {
        Path source = settings.source().toAbsolutePath().normalize();
        if (!source.endsWith(Path.of("registry", "services.yaml"))) {
            return Optional.empty();
        }
        Path link = source.resolveSibling("../services.yaml").normalize();
        return Files.isRegularFile(link, LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(link + " is not read, because the services are read from " + source + "; to serve it: mv "
                        + link + " " + source)
                : Optional.empty();
    }
}
