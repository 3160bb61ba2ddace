package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How often each link is tested. In a large fleet it is less often, so that a node usually opens at most ten
 * connections a second. Pure.
 *
 * @param links how many links this node watches
 */
record PeerLinkProbeInterval(int links) {
    private static final int LINKS_A_SECOND = 10;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MISSES_UNTIL_DETOUR = 6;
    // A third node needs up to three seconds to notice a dead edge itself, and a moment to report it. Four attempts
    // that time out take just this long.
    private static final Duration MIN_UNTIL_DETOUR = ConnectOutcome.TIMEOUT.multipliedBy(4);

    Duration usual() {
        return SECOND.multipliedBy(Math.max(1, Math.ceilDiv(links, LINKS_A_SECOND)));
    }

    /** Returns the pause while a link seems to be failing or recovering. */
    Duration quick() {
        return usual().dividedBy(2);
    }

    /** Returns the pause after failures. The first is a second at least, so that a brief outage counts only once. */
    Duration afterMisses(int misses) {
        return misses == 1 ? Collections.max(List.of(SECOND, quick())) : quick();
    }

    /** Returns how long a link must fail, while a third node reaches the edge, before a detour begins. */
    Duration untilDetour() {
        return Collections.max(List.of(MIN_UNTIL_DETOUR, quick().multipliedBy(MISSES_UNTIL_DETOUR)));
    }
}
