package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.support.files.AtomicFile;

/**
 * Writes the Lua script for forward authentication beside each file that loads it, before the file is validated.
 * HAProxy cannot ask another server about a request without a script.
 */
public final class ForwardAuthScriptWriter implements OutputCheck {
    private static final String FILE = "outrider-auth.lua";

    @Override
    public List<String> errors(List<CandidateOutput> candidates) {
        for (CandidateOutput candidate : candidates) {
            try {
                if (candidate.text().contains("\n  lua-load " + FILE)) {
                    keep(candidate.file().resolveSibling(FILE));
                    // Put the Lua script beside the output path too. If that path is a symbolic link, HAProxy loads the
                    // configuration from another directory than the one in which it is validated.
                    if (AtomicFile.isPending(candidate.file())) {
                        keep(candidate.template().output().resolveSibling(FILE));
                    }
                }
            } catch (IOException failed) {
                return List.of(candidate.template().output().resolveSibling(FILE)
                        + ": cannot be written, and forward_auth needs it: " + failed.getMessage());
            }
        }
        return List.of();
    }

    private static void keep(Path file) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ForwardAuthScriptWriter.class.getResourceAsStream("/templates/" + FILE))) {
            byte[] script = in.readAllBytes();
            if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), script)) {
                return;
            }
            try (AtomicFile.Pending pending = AtomicFile.prepare(file, script)) {
                Files.setPosixFilePermissions(pending.path(), PosixFilePermissions.fromString("rw-r--r--"));
                pending.commit();
            }
        }
    }
}
