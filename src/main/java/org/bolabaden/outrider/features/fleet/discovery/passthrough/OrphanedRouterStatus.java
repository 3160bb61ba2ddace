package org.bolabaden.outrider.features.fleet.discovery.passthrough;

/**
 * Whether Traefik has passthrough routers whose leases were lost with the state directory. Such routers could form a
 * loop, so a node grants and requests no lease until it knows that there are none.
 */
public enum OrphanedRouterStatus {
    /** The router file has none. Traefik was not asked yet, and may still run an older file. */
    UNKNOWN,
    /** The router file or Traefik has some. The file is removed until Traefik has dropped them. */
    PRESENT,
    NONE;

    /** Returns the state in which a process starts, before it has asked Traefik. */
    public static OrphanedRouterStatus atStart(PassthroughLeases stored, boolean filePassesOn) {
        if (stored.serial() != 0) {
            return NONE;
        }
        return filePassesOn ? PRESENT : UNKNOWN;
    }
}
