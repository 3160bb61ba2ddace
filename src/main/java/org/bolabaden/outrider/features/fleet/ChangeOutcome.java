package org.bolabaden.outrider.features.fleet;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;

/**
 * How far an operator's changes of one kind on this node have come. This is public API: change it only on purpose.
 *
 * @param inForce the nodes that have them, this one first
 * @param pending the nodes that answer, and do not have them yet
 * @param silent the nodes whose Outrider does not answer
 * @param unsaved why a restart of this node would undo them; absent if it would not
 * @param obstacles why this node's proxies do not get them
 */
@RegisterForReflection
public record ChangeOutcome(
        String node,
        List<String> inForce,
        List<String> pending,
        List<String> silent,
        Optional<String> unsaved,
        List<String> obstacles) {}
