package org.bolabaden.outrider.apply.certificates.order;

import org.bolabaden.outrider.fleet.certificates.NameSet;

/**
 * A certificate that the fleet needs.
 *
 * @param byDns whether its names are proven by DNS-01; else by HTTP-01
 */
record WantedSet(NameSet names, boolean byDns) {
    /** Returns false for a wildcard outside the zone of {@code dns:}: no authority proves a wildcard by HTTP-01. */
    boolean canBeProven() {
        return byDns || names.names().stream().noneMatch(name -> name.startsWith("*."));
    }
}
