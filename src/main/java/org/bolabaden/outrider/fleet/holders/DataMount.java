package org.bolabaden.outrider.fleet.holders;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * A mount in which a container keeps data on its own node.
 *
 * @param source the volume's name, or the path on the host
 * @param path where the container sees it
 * @param service the Compose service that has the mount; empty if it is the container itself
 * @param madeEmpty when the volume was made, if a container began with it before anything could fill it
 */
public record DataMount(Kind kind, String source, String path, String service, Optional<Instant> madeEmpty) {
    /** The kinds of mount, in the order in which they are named to the operator. */
    public enum Kind implements LowerCaseEnum {
        VOLUME,
        BIND,
        /** Such a volume comes from an image's {@code VOLUME}, and does not outlast {@code docker compose down}. */
        ANONYMOUS
    }

    /** Returns true if this is the data of an earlier mount on its node. A volume that was made anew only has its name. */
    boolean continues(DataMount earlier) {
        return source.equals(earlier.source) && (madeEmpty.isEmpty() || madeEmpty.equals(earlier.madeEmpty));
    }

    boolean overlaps(DataMount other) {
        return (path + "/").startsWith(other.path + "/") || (other.path + "/").startsWith(path + "/");
    }

    /** Returns the same mount as the containers see it that depend on that service. */
    public DataMount of(String dependency) {
        return new DataMount(kind, source, path, dependency, madeEmpty);
    }

    String description() {
        String what = switch (kind) {
            case VOLUME -> "the volume " + source;
            case BIND -> "the host's " + source;
            case ANONYMOUS -> "an anonymous volume";
        };
        return what + " at " + path + (service.isEmpty() ? "" : " of the service " + service);
    }
}
