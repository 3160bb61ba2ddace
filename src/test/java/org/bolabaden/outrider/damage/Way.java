package org.bolabaden.outrider.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The three ways to run Outrider. */
enum Way {
    SEED,
    SIDECAR,
    INSTALLER;

    /**
     * Returns a rig whose clients are served. The rigs of a way start in turn, since a start takes a whole processor.
     */
    synchronized Rig start(Path directory) throws IOException {
        Rig rig = new Rig(
                directory,
                switch (this) {
                    case SEED -> List.of("node1", "node2", "node3");
                    case SIDECAR -> List.of("sidecar");
                    case INSTALLER -> List.of("alder", "birch");
                });
        try {
            switch (this) {
                case SEED -> SeedFiles.setUp(rig);
                case SIDECAR -> SidecarFiles.setUp(rig);
                case INSTALLER -> InstallerFiles.setUp(rig);
            }
            return rig;
        } catch (IOException | RuntimeException | AssertionError failed) {
            System.out.println("A rig of the way " + this + " has not started: " + failed);
            rig.close();
            throw failed;
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
