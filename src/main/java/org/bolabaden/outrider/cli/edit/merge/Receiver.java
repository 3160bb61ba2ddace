package org.bolabaden.outrider.cli.edit.merge;

import java.util.List;
import java.util.Map;

/**
 * A node that is to get another node's edits.
 *
 * @param present its files by their paths
 * @param installed those that the installer has written there, as it wrote them
 * @param editions the index of its history
 * @param hasEdge whether it runs the installer's Traefik
 */
public record Receiver(
        Map<String, String> present, Map<String, String> installed, List<Edition> editions, boolean hasEdge) {
    /** Returns whether its file follows the sender's once the plan is carried out. Only then it gets an edition. */
    boolean follows(String file, Sender sender, Map<String, String> sent, Plan plan) {
        return !plan.steps().contains(new Plan.Step(Plan.Action.CONFLICT, file))
                && !SharedFiles.isLocal(present.getOrDefault(file, ""))
                && (sent.containsKey(file) || (sender.canDelete(file) && SharedFiles.belongsTo(hasEdge, file)));
    }
}
