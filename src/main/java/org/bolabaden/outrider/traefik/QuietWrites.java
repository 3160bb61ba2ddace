package org.bolabaden.outrider.traefik;

import java.util.List;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.registry.NodeSettings;

/**
 * Makes Outrider prepare new files for Traefik outside the directory that Traefik watches. Traefik reads its whole
 * directory at each event in it, and then waits for its {@code providersThrottleDuration}. A file that is created,
 * written and renamed there would be live that much later.
 */
public final class QuietWrites {
    private QuietWrites() {}

    /** Prepares the rendered files outside Traefik's directory from now on, if the directory allows it. */
    public static void prepare(List<NodeSettings.Template> templates) {
        ProviderFiles.rendered(templates).forEach(AtomicFile::prepareAside);
    }
}
