package org.bolabaden.outrider.endtoend.writes;

import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Mount;

/** What a project mounts, and so whether each of its copies has data of its own. */
enum Kind {
    NO_MOUNT,
    /** Mounts that hold no data: read-only pages, Docker's socket, the time zone and a tmpfs. */
    PAGES,
    NETWORK_VOLUME,
    VOLUME,
    BIND,
    /** A site without mounts that depends on a database with a volume. */
    DATABASE,
    /** A database with a volume and {@code outrider.tcp}. */
    TCP;

    boolean hasOwnData() {
        return hasOwnVolume() || this == BIND;
    }

    boolean hasOwnVolume() {
        return this == VOLUME || this == DATABASE || this == TCP;
    }

    /** Returns the mounts of the container that clients reach. */
    List<Mount> mounts(String folder) {
        return switch (this) {
            case NO_MOUNT, DATABASE -> List.of();
            case PAGES ->
                List.of(
                        Mount.bind("/srv/" + folder + "/html", "/html").readOnly(),
                        Mount.bind("/var/run/docker.sock", "/var/run/docker.sock"),
                        Mount.bind("/etc/localtime", "/etc/localtime"),
                        Mount.tmpfs("/tmp"));
            case BIND -> List.of(Mount.bind("/srv/" + folder + "/data", "/data"));
            case NETWORK_VOLUME, VOLUME, TCP -> List.of(volume(folder));
        };
    }

    static Mount volume(String folder) {
        return Mount.volume(folder + "_data", "/data");
    }
}
