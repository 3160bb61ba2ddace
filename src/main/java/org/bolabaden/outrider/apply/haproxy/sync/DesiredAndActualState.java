package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.apply.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.plan.Plan;

/**
 * A plan, and HAProxy's state after it was applied. Other threads read it, so that no report delays the applier.
 *
 * @param lostAtAKill the commands that give servers back at an orderly stop, and that HAProxy would not run by itself
 * @param ports the ports of each frontend; empty if they are unknown
 * @param weightedByOthers the backends in which a weight of an operator's or an agent's keeps Outrider from setting any
 */
public record DesiredAndActualState(
        Plan plan,
        ServiceToHaproxyMapping mapping,
        DesiredState desired,
        ActualState actual,
        Set<RuntimeApiCommand> lostAtAKill,
        Map<String, Set<Integer>> ports,
        HaproxyCheckTimings checks,
        Set<String> weightedByOthers) {
    Stream<DesiredState.Pool> handWritten() {
        return desired.pools().stream().filter(DesiredState.Pool::handWritten);
    }
}
