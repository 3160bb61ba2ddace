package org.bolabaden.outrider.features.fleet.docker;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** How far the replacement of a container has come, after its owner has told it to stop. */
public enum ContainerUpdatePhase implements LowerCaseEnum {
    /** The old container still runs, or its successor is not ready yet. */
    UNDER_WAY,
    /** A successor runs, and passes its health check if it has one. */
    STARTED,
    /** No successor has come so far, so this may be no update at all. */
    STOPPED
}
