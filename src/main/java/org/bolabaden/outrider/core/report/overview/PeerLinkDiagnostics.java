package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Says that the link to a living node is missing, and what follows for clients. */
final class PeerLinkDiagnostics {
    private PeerLinkDiagnostics() {}

    /**
     * Returns the cause for a missing link. The given services are down because no other path leads to their backends.
     */
    static Cause of(
            OverviewPhrases phrases, OverviewInput.OfNode node, OverviewInput.MissingLink link, List<String> down) {
        String name = phrases.node(node.name());
        String via = phrases.node(link.via());
        String served = link.requests()
                ? "requests for its containers are relayed through " + via
                : "its status reports are relayed through " + via;
        return Cause.of(
                        CauseKind.LINK,
                        node.name(),
                        "no direct link to " + name,
                        via + " can reach " + name + ", but this node cannot"
                                + (node.why().isEmpty() ? "" : ": " + node.why()),
                        "Check the private network and the firewalls between the two nodes. With WireGuard: 'wg show'.")
                .takingDown(down)
                .effect(down.isEmpty() ? served : phrases.outage(down))
                .aboutNode(node.name())
                .began(node.since());
    }
}
