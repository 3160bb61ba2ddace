package org.bolabaden.outrider.core.haproxy.desired;

import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;

/**
 * What the reconcile loop knows of HAProxy beside its last reading.
 *
 * @param foreignWeights the servers whose weights an operator, an agent or a resolver has set
 * @param overruled what an operator has done to each server that Outrider must now leave alone, such as "has set
 *     web/one up"
 * @param mayHaveStickTables false only if HAProxy has said that it has none
 */
public record RuntimeOverrides(
        Set<ServerRef> foreignWeights, Map<ServerRef, String> overruled, boolean mayHaveStickTables) {
    public static final RuntimeOverrides NONE = new RuntimeOverrides(Set.of(), Map.of(), false);
}
