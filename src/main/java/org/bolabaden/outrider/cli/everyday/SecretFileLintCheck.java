package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.warnings.SecretFilePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.secret.SecretWarnings;

/** Finds the warnings of {@code outrider lint} about the files that hold secrets. */
final class SecretFileLintCheck {
    private SecretFileLintCheck() {}

    static List<String> lines(NodeSettings settings, Registry registry) {
        // Warn of unreadable secrets only if lint runs as the sidecar's user, recognised by write access to the state
        // directory. Other users are not meant to read them.
        boolean asSidecar = Files.isWritable(settings.stateDir());
        List<String> lines = new ArrayList<>();
        SecretFilePaths.of(settings, registry)
                .forEach((setting, file) ->
                        warnings(setting, file, asSidecar).forEach(warning -> lines.add(setting + ": " + warning)));
        return lines;
    }

    private static List<String> warnings(String setting, Path file, boolean asSidecar) {
        try {
            SecretFile.requireKept(file);
            file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
            List<String> warnings = new ArrayList<>(SecretWarnings.of(setting, file));
            if (SecretFile.isExposed(file)) {
                warnings.addFirst(file + " can be read by everybody on this machine; expected chmod o-r");
            }
            return List.copyOf(warnings);
        } catch (NoSuchFileException elsewhere) {
            // A missing file gets no warning, because lint also runs on machines that do not have the secrets.
            return List.of();
        } catch (AccessDeniedException denied) {
            return asSidecar
                    ? List.of(file + " cannot be read by Outrider's user; expected chgrp to Outrider's group (65532 in"
                            + " a container) and chmod 640, in a directory that this group may enter")
                    : List.of();
        } catch (IOException unusable) {
            return List.of(String.valueOf(unusable.getMessage()));
        }
    }
}
