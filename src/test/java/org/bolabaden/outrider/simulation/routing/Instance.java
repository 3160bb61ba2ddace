package org.bolabaden.outrider.simulation.routing;

import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * A container, from one start to its stop.
 *
 * @param start tells this run of the container from earlier ones
 */
record Instance(Image image, NodeName node, int start) {

    /** Returns the text that is the same for each run of this container. */
    String place() {
        return image + " on " + node;
    }

    @Override
    public String toString() {
        return place();
    }
}
