package org.bolabaden.outrider.features.fleet.traefik;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/** The files with routers of Outrider's own that lie beside the output for Traefik. */
public enum OutriderOwnedRouterFile {
    API("outrider-api.yaml"),
    CHALLENGES("outrider-acme.yaml"),
    HOP("outrider-hop.yaml"),
    ORDERS("outrider-orders.yaml"),
    PASSED("outrider-passed.yaml");

    private final String fileName;

    OutriderOwnedRouterFile(String fileName) {
        this.fileName = fileName;
    }

    static void requireOwnName(String name) {
        if (!name.startsWith(":")) {
            throw new IllegalArgumentException(name + " must start with ':',"
                    + " or it could clash with a name in the user's Traefik configuration");
        }
    }

    /** Returns the files that built-in templates render for Traefik. Outrider's own routers lie beside each. */
    public static List<Path> outputs(List<NodeSettings.Template> templates) {
        return DynamicConfigFileReader.outputs(templates);
    }

    public String fileName() {
        return fileName;
    }

    public Path beside(Path output) {
        return output.resolveSibling(fileName);
    }
}
