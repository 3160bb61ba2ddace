package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.registry.NodeSettings;

/** A file with routers of Outrider's own, which lies beside each file that is rendered for Traefik. */
record RouterFile(String name) {
    /** Writes the file where it is missing or has another text. */
    void write(List<NodeSettings.Template> templates, String text) throws IOException {
        for (Path rendered : ProviderFiles.rendered(templates)) {
            Path file = rendered.resolveSibling(name);
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                ApiRouter.write(file, rendered, text);
            }
        }
    }

    void remove(List<NodeSettings.Template> templates) throws IOException {
        for (Path rendered : ProviderFiles.rendered(templates)) {
            Files.deleteIfExists(rendered.resolveSibling(name));
        }
    }
}
