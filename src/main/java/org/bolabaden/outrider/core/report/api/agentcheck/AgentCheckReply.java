package org.bolabaden.outrider.core.report.api.agentcheck;

import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Makes the reply to a remote HAProxy's {@code agent-check}, in the syntax that HAProxy's configuration manual defines.
 *
 * <p>A server that takes no new sessions gets a weight of 0 %. The words {@code drain} and {@code ready} are avoided,
 * because they would end maintenance that an operator has set by hand on that HAProxy.
 */
public final class AgentCheckReply {
    private static final int WHOLE = 100;
    private static final int MAX_REASON = 200;

    private AgentCheckReply() {}

    /**
     * Returns the reply to an agent check.
     *
     * @param request the check's {@code agent-send} text: {@code SERVICE/HOST:PORT}, a node, or nothing for this node
     * @return empty if there is no reply; HAProxy then leaves its server as it is
     */
    public static Optional<String> to(String request, NodeName self, Plan plan, Drains drains) {
        String target = request.strip();
        if (target.indexOf('/') >= 0) {
            return servers(plan)
                    .filter(server -> server.backend().id().toString().equalsIgnoreCase(target))
                    .map(AgentCheckReply::of)
                    .findFirst();
        }
        String node = target.isEmpty() ? self.value() : target;
        boolean known = node.equalsIgnoreCase(self.value()) || servers(plan).anyMatch(server -> isOn(server, node));
        return known ? Optional.of(up(isDrained(node, drains) ? 0 : WHOLE)) : Optional.empty();
    }

    private static Stream<ServerPlan> servers(Plan plan) {
        return plan.services().values().stream().flatMap(service -> service.servers().stream());
    }

    private static boolean isOn(ServerPlan server, String node) {
        return server.backend().node().value().equalsIgnoreCase(node);
    }

    private static boolean isDrained(String node, Drains drains) {
        return drains.all().stream()
                .anyMatch(drain -> drain.target() instanceof DrainTarget.OfNode of
                        && of.node().value().equalsIgnoreCase(node));
    }

    private static String up(long share) {
        return "up " + share + "%\n";
    }

    private static String of(ServerPlan server) {
        return switch (server.admin()) {
            case DRAIN -> up(0);
            case MAINT -> "down #" + line(server.reason()) + "\n";
            case READY -> up(share(server));
        };
    }

    /** The reason must be one line, because a line break would begin another reply. */
    private static String line(String reason) {
        return PrintableText.line(reason, MAX_REASON);
    }

    private static long share(ServerPlan server) {
        if (server.share().isPresent()) {
            return server.share().get().percent().points();
        }
        int full = server.backend().weight().value();
        return full == 0
                ? WHOLE
                : Math.clamp(Math.round(WHOLE * (double) server.weight().value() / full), 0, WHOLE);
    }
}
