package org.bolabaden.outrider.traefik;

import java.util.List;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.registry.NodeSettings;

/**
 * Has new files for Traefik written where it does not watch. It reads its whole directory for each thing that happens in it, and then
 * rests for its providersThrottleDuration: a file that is made, written and renamed there is live that much later.
 */
public final class QuietWrites {
    private QuietWrites() {}

    /** From now on, if the directory lets us. */
    public static void prepare(List<NodeSettings.Template> templates) {
        ProviderFiles.rendered(templates).forEach(AtomicFile::prepareAside);
    }
}
