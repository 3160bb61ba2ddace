package org.bolabaden.outrider.core.haproxy.sessions;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyProcessTree;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;

/** The ways in which a test lets Outrider know of HAProxy's master. */
public final class MasterSockets {
    private MasterSockets() {}

    /** As for a HAProxy in another container, whose processes are not visible. */
    public static MasterSocketLocator only(Optional<MasterSocket> configured) {
        return new MasterSocketLocator(configured, new HaproxyProcessTree(Path.of("/nonexistent")));
    }

    static MasterSocketLocator found() {
        return new MasterSocketLocator(Optional.empty(), HaproxyProcessTree.OF_THIS_MACHINE);
    }
}
