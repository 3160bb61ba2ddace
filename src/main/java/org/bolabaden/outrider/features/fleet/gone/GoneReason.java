package org.bolabaden.outrider.features.fleet.gone;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** Why a node no longer serves a name, and so for how long the name counts as down. */
public enum GoneReason implements LowerCaseEnum {
    /** The container was stopped. The name is down until it is back or forgotten. */
    STOPPED,
    /** Like {@link #STOPPED}, but the container runs, and Traefik has no router for it. */
    WITHOUT_ROUTER,
    /** Like {@link #STOPPED}, but the container has failed. That is worth a look even while a copy serves. */
    CRASHED,
    /** The node is dead. The name is down until it is back or forgotten. */
    NODE_DEAD,
    /** Docker cannot tell. The name is down for ten minutes, and is then forgotten. */
    UNKNOWN,
    /** The container was told to stop, and still runs. */
    STOPPING,
    /** The container was removed, which is no fault. */
    REMOVED,
    /** The container is started on demand, which is no fault. */
    SLEEPS;

    /** Returns true if the container is still there, so that it keeps its claim. */
    boolean keepsClaim() {
        return this == STOPPED || this == WITHOUT_ROUTER || this == CRASHED;
    }

    boolean isOnPurpose() {
        return this == REMOVED || this == SLEEPS;
    }
}
