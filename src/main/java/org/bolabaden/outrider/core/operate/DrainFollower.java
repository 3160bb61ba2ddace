package org.bolabaden.outrider.core.operate;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainImpact;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.DrainTarget;

/** What follows a drain besides this node's HAProxy: Traefik and the other nodes. */
public interface DrainFollower {
    /** The closing of a whole site, whose clients get a maintenance page. */
    @FunctionalInterface
    interface SiteClosing {
        /** Returns the drain of the site itself. */
        Drain close(DrainRequest request, DrainImpact.Input input, Consumer<String> warnings)
                throws DrainRefusedException;
    }

    /** Passes a change of this node's drains on. Never blocks. */
    void onChange();

    /** Returns true if another node answers, and so would follow a drain. */
    boolean reachesPeers();

    /** Returns the backends that are healthy although this node does not check them. */
    Set<BackendId> healthyCopies();

    /** Returns how the site that the target names is closed; empty if it names none with a maintenance page. */
    Optional<SiteClosing> site(DrainTarget target, Consumer<String> warnings);

    /** Adds the sessions of drained backends that HAProxy does not know. */
    void addSessions(Map<BackendId, BackendSessionCounter.Busy> busy);

    /** Returns a warning if those sessions cannot be counted on this host. */
    Optional<String> uncounted();
}
