package org.bolabaden.outrider.core.config.load.warnings;

import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/** Lists what the defaults close, as far as the files show it, for {@code lint} and {@code status}. */
public final class SafeDefaults {

    private SafeDefaults() {}

    public static List<ClosedByDefault> closedIn(NodeSettings settings, Registry registry) {
        List<ClosedByDefault> closed = new ArrayList<>();
        PrivatePortRule.closed(settings, registry).ifPresent(closed::add);
        MissingTokenRules.ofPeers(settings, registry).ifPresent(closed::add);
        MissingTokenRules.ofChanges(settings.api()).ifPresent(closed::add);
        closed.addAll(ListedSiteDefaults.closedIn(settings, registry));
        return closed;
    }
}
