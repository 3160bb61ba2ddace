package org.bolabaden.outrider.endtoend.rig;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * An entry of a container's {@code Mounts}. A network volume looks like any other here; only the list of volumes has its
 * options.
 *
 * @param source a volume's name or a path of the host; empty for a tmpfs
 */
public record Mount(String type, String source, String destination, boolean writable) {
    public static Mount volume(String name, String destination) {
        return new Mount("volume", name, destination, true);
    }

    /** A new volume, as an image's {@code VOLUME} makes one. */
    public static Mount anonymous(String destination) {
        return volume(randomId(), destination);
    }

    public static Mount bind(String onHost, String destination) {
        return new Mount("bind", onHost, destination, true);
    }

    public static Mount tmpfs(String destination) {
        return new Mount("tmpfs", "", destination, true);
    }

    /** Returns 64 hexadecimal digits, as Docker names containers and anonymous volumes. */
    static String randomId() {
        return (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    }

    public Mount readOnly() {
        return new Mount(type, source, destination, false);
    }

    boolean isVolume() {
        return type.equals("volume");
    }

    Map<String, Object> described() {
        Map<String, Object> entry = new HashMap<>(Map.of(
                "Type", type,
                "Source", source,
                "Destination", destination,
                "Mode", type.equals("tmpfs") ? "" : writable ? "rw" : "ro",
                "RW", writable,
                "Propagation", type.equals("bind") ? "rprivate" : ""));
        if (isVolume()) {
            entry.putAll(Map.of("Name", source, "Source", Volume.mountpoint(source), "Driver", "local"));
        }
        return entry;
    }
}
