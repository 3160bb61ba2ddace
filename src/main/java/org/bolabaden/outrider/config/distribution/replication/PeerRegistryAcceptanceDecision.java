package org.bolabaden.outrider.config.distribution.replication;

import org.bolabaden.outrider.config.registry.KnownNodes;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.running.NodeListChangeGuard;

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
 *   <li>A version of an earlier release is judged like an edit of the own files, since that release holds no change of
 *       the nodes.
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
            LocalRegistryVersion.Offer offer,
            KnownNodes known,
            boolean listed,
            boolean mayOutbid) {
        RegistryVersionBundle offered = offer.files();
        if (!listed && !offered.lineage().ancestors().contains(own.version())) {
            return new Ignore();
        }
        NodeListChangeGuard change = new NodeListChangeGuard(known, running, offer.registry());
        if (mayOutbid && isRival(own, offered) && isWorse(own, offered, change)) {
            return new Outbid();
        }
        return offered.lineage().guarded()
                ? new Take()
                : change.suspect()
                        .<PeerRegistryAcceptanceDecision>map(held -> new Refuse(held.why()))
                        .orElseGet(Take::new);
    }

    // Files that a node has found, as in a backup, never compete with edits.
    private static boolean isRival(RegistryVersionBundle own, RegistryVersionBundle offered) {
        return !offered.isMadeFrom(own.version())
                && !offered.hasCommandUnknownTo(own)
                && (own.version().generation() > 1 || offered.version().generation() == 1);
    }

    private static boolean isWorse(
            RegistryVersionBundle own, RegistryVersionBundle offered, NodeListChangeGuard change) {
        KnownNodes known = change.known();
        boolean cutsOff = change.dropped().stream().anyMatch(known.alive()::contains)
                || change.falseAddress().isPresent();
        boolean bringsBack = own.hasCommandUnknownTo(offered)
                && change.after().nodes().keySet().stream().anyMatch(known.removed()::contains);
        return (cutsOff || bringsBack)
                && change.before()
                        .services()
                        .keySet()
                        .containsAll(change.after().services().keySet());
    }
}
