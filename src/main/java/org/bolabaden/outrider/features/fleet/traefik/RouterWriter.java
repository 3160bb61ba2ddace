package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Takes routers of Outrider's own that come by no plan. Both methods return when Traefik's directory is as asked. */
public interface RouterWriter {

    /** The writer of a command, which leaves Traefik's directory to the sidecar. */
    RouterWriter NONE = new RouterWriter() {
        @Override
        public void keep(List<Path> outputs, OutriderOwnedRouters routers) throws IOException {
            throw new IOException("only the running sidecar, not a CLI command," + " writes "
                    + routers.file().fileName());
        }

        @Override
        public void remove(List<Path> outputs, OutriderOwnedRouterFile file) throws IOException {
            throw new IOException("only the running sidecar, not a CLI command," + " removes " + file.fileName());
        }
    };

    /**
     * Writes the routers' file beside each output, where it is missing or has another text.
     *
     * @throws IOException if it cannot be written, or Traefik would refuse it; the file is then as it was
     */
    void keep(List<Path> outputs, OutriderOwnedRouters routers) throws IOException;

    /** Removes the file from beside each output, where it exists. */
    void remove(List<Path> outputs, OutriderOwnedRouterFile file) throws IOException;

    /** Returns why HAProxy's copy of {@code discovery.ca_file} cannot be written. */
    default Optional<String> caFault() {
        return Optional.empty();
    }
}
