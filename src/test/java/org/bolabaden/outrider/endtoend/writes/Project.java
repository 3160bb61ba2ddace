package org.bolabaden.outrider.endtoend.writes;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/**
 * A Compose file. Its number makes its name and its ports unique in a fleet.
 *
 * @param copies the value of {@code outrider.copies}; empty for no such label
 */
record Project(Kind kind, int number, String copies, List<Door> doors) {
    /** A site's container listens here, at its own address. */
    static final int SITE_PORT = 9080;

    String name() {
        return "%s%02d".formatted(kind.name().toLowerCase(Locale.ROOT), number);
    }

    /** Returns the labels of the container that clients reach. */
    Map<String, String> labels(FleetNode node) {
        Map<String, String> labels = new HashMap<>();
        doors.stream()
                .flatMap(door -> door.labels(this, node))
                .map(label -> label.split("=", 2))
                .forEach(label -> labels.put(label[0], label[1]));
        if (!copies.isEmpty()) {
            labels.put("outrider.copies", copies);
        }
        return labels;
    }

    boolean publishesAPort() {
        return doors.stream().anyMatch(Door::needsAPublishedPort);
    }

    /** Returns the name that Outrider's commands take. */
    String service() {
        return doors.getFirst() == Door.TCP_LABEL ? name() : doors.getFirst().host(this);
    }

    @Override
    public String toString() {
        return name();
    }
}
