package org.bolabaden.outrider.core.config.values;

import java.util.Locale;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The name of a Docker host, as the registry's {@code nodes:} or a backend's {@code host:} spells it.
 *
 * @param value a host name or an IP address, see {@link HostName}
 */
public record NodeName(String value) implements Comparable<NodeName> {
    public NodeName {
        HostName.requireValid(value);
    }

    /**
     * Returns whether the names are equal, or one is the first label of the other, like {@code node1} and
     * {@code node1.bolabaden.org}.
     */
    public boolean couldBe(NodeName other) {
        return value.equalsIgnoreCase(other.value) || isShortFor(other) || other.isShortFor(this);
    }

    private boolean isShortFor(NodeName full) {
        String start = value.toLowerCase(Locale.ROOT) + ".";
        return value.indexOf('.') < 0 && full.value.toLowerCase(Locale.ROOT).startsWith(start);
    }

    @Override
    public int compareTo(NodeName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
