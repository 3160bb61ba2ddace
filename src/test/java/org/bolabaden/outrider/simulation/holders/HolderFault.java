package org.bolabaden.outrider.simulation.holders;

/** The faults that can be planted in each simulated Outrider, to see that the writing clients find them. */
enum HolderFault {
    NONE,
    /** The holders are not read from the disk. */
    FORGETS_HOLDERS_AT_A_RESTART,
    /** A node tells only the records of its own containers. */
    DOES_NOT_REPEAT_THE_PEERS,
    /** Docker is asked only for running containers, so that a crash looks like a removal. */
    TAKES_A_CRASH_FOR_A_REMOVAL,
    /** A node chooses the copy by its own checks. */
    IGNORES_THE_TURN,
    /** A copy that has lost the turn keeps its sessions. */
    CUTS_NO_SESSIONS,
    /** HAProxy starts with its own node's copy in service. */
    BOOTS_WITH_THE_OLD_COPY,
    /** Outrider trusts its stored holders after a boot. */
    TAKES_A_BOOT_FOR_A_RESTART,
    /** A node that has booted serves only once a peer has answered. */
    WAITS_WITHOUT_END,
    /** The refused copies are not read from the disk. */
    FORGETS_REFUSALS_AT_A_RESTART,
    /** A removed container stays in Docker's list, and so is a rival of its successor. */
    TAKES_A_REMOVAL_FOR_A_CRASH
}
