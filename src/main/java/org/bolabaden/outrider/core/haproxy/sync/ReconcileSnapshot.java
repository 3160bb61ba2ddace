package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.plan.Plan;

/**
 * A plan, and HAProxy's state after it was applied. Other threads read it, so that no report delays the reconcile loop.
 *
 * @param lostAtAKill the commands that give servers back at an orderly stop, and that HAProxy would not run by itself
 * @param ports the ports of each frontend; empty if they are unknown
 * @param actions what each service's hand-written backend allows
 */
public record ReconcileSnapshot(
        Plan plan,
        ServiceToHaproxyMapping mapping,
        DesiredState desired,
        ActualState actual,
        Set<RuntimeApiCommand> lostAtAKill,
        Map<String, Set<Integer>> ports,
        HaproxyCheckTimings checks,
        Map<ServiceName, AllowedActions> actions) {
    Stream<DesiredState.Pool> handWritten() {
        return desired.pools().stream().filter(DesiredState.Pool::handWritten);
    }
}
