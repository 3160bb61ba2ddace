package org.bolabaden.outrider.features.distribution.replication;

import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.running.NodeListChangeGuard;

/**
 * What a node does with a peer's version that is greater than its own. Pure.
 *
 * <p>The greater version wins, with three exceptions that keep the fleet whole:
 *
 * <ul>
 *   <li>A node that is not listed is believed only if it has edited this node's very version. A removed node never gets
 *       that version, so it cannot bring itself back. The node that has dropped itself by mistake can.
 *   <li>Of two versions that were made side by side, the one that cuts a living node off loses, unless a command has
 *       made it or it has services that the other lacks.
 *   <li>Files that a peer has found are judged like an edit of the own files, since no node has checked their change
 *       of the nodes.
 * </ul>
 */
sealed interface PeerRegistryAcceptanceDecision {
    /** The version replaces this node's files. */
    record Take() implements PeerRegistryAcceptanceDecision {}

    /** The version comes from outside the fleet, and is no fault of this node's. */
    record Ignore() implements PeerRegistryAcceptanceDecision {}

    /** This node shares its own files again, as a still greater version. */
    record Outbid() implements PeerRegistryAcceptanceDecision {}

    /** The version looks like an accident. */
    record Refuse(String why) implements PeerRegistryAcceptanceDecision {}

    /**
     * Decides on a peer's version.
     *
     * @param running the registry in force on this node
     * @param listed whether this node lists the one that reports the version
     * @param mayOutbid false if this node has outbid these files before, so that two nodes never go on outbidding each
     *     other
     */
    static PeerRegistryAcceptanceDecision of(
            RegistryVersionBundle own,
            Registry running,
            LocalRegistryVersion.Candidate candidate,
            KnownNodes known,
            boolean listed,
            boolean mayOutbid) {
        RegistryVersionBundle incoming = candidate.bundle();
        if (!listed && !incoming.ancestry().ancestors().contains(own.version())) {
            return new Ignore();
        }
        NodeListChangeGuard guard = new NodeListChangeGuard(known, running, candidate.registry());
        if (mayOutbid && isRival(own, incoming) && isWorse(own, incoming, guard)) {
            return new Outbid();
        }
        return incoming.ancestry().isEdit()
                ? new Take()
                : guard.suspect()
                        .<PeerRegistryAcceptanceDecision>map(held -> new Refuse(held.why()))
                        .orElseGet(Take::new);
    }

    // Files that a node has found, as in a backup, never compete with edits.
    private static boolean isRival(RegistryVersionBundle own, RegistryVersionBundle incoming) {
        return !incoming.isMadeFrom(own.version())
                && !incoming.hasCommandUnknownTo(own)
                && (own.version().generation() > 1 || incoming.version().generation() == 1);
    }

    private static boolean isWorse(
            RegistryVersionBundle own, RegistryVersionBundle incoming, NodeListChangeGuard guard) {
        KnownNodes known = guard.known();
        boolean cutsOff = guard.dropped().stream().anyMatch(known.alive()::contains)
                || guard.falseAddress().isPresent();
        boolean bringsBack = own.hasCommandUnknownTo(incoming)
                && guard.after().nodes().keySet().stream().anyMatch(known.removed()::contains);
        return (cutsOff || bringsBack)
                && guard.before()
                        .services()
                        .keySet()
                        .containsAll(guard.after().services().keySet());
    }
}
