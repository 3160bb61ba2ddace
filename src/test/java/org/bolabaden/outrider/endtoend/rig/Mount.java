package org.bolabaden.outrider.endtoend.rig;

import java.util.Map;
import java.util.UUID;

/**
 * A writable entry of a container's {@code Mounts}.
 *
 * @param source a volume's name or a path of the host
 */
public record Mount(String type, String source, String destination) {
    public static Mount volume(String name, String destination) {
        return new Mount("volume", name, destination);
    }

    /** A new volume, as an image's {@code VOLUME} makes one. */
    public static Mount anonymous(String destination) {
        return volume(randomId(), destination);
    }

    public static Mount bind(String onHost, String destination) {
        return new Mount("bind", onHost, destination);
    }

    /** Returns 64 hexadecimal digits, as Docker names containers and anonymous volumes. */
    static String randomId() {
        return (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    }

    Map<String, Object> described() {
        return Map.of(
                "Type",
                type,
                type.equals("volume") ? "Name" : "Source",
                source,
                "Destination",
                destination,
                "RW",
                true);
    }
}
