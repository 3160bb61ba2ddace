package org.bolabaden.outrider.core.report.overview;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * The inputs from which an overview is made.
 *
 * @param nodes all nodes, this one first
 * @param noted causes that need no reasoning, such as a refused file
 * @param names the steps that fail on the request path to the names that anything asks for
 */
public record OverviewInput(
        Instant now,
        List<OfNode> nodes,
        List<OfService> services,
        List<Drain> drains,
        Optional<SuspectedPartition> isolation,
        List<Cause> noted,
        List<OfName> names) {

    /** The proxies' names, as causes and the nodes' reports spell them. */
    public static final String HAPROXY = "HAProxy";

    public static final String TRAEFIK = "Traefik";

    /** Whether a node's Outrider answers. */
    public enum Contact {
        ANSWERS,
        /** The last request to the node failed, or none was sent yet. */
        DOUBTFUL,
        SILENT,
        /** The node is only a host with backends, and no peer. */
        NONE
    }

    /**
     * The input for one node.
     *
     * @param since when its contact last changed
     * @param why why it does not answer
     * @param answersWrongly whether something answers at its address, but not with its report
     * @param deadProxies why each of its dead proxies counts as dead, by the proxy's name
     * @param planned whether it is drained or in a maintenance window
     * @param link this node's detour around a missing link to it; empty if the link works, or no other node reaches it
     *     either
     * @param slow whether its Traefik keeps answering this node late
     * @param dns what the user has to do in DNS because the node serves no clients; empty if nothing
     */
    public record OfNode(
            String name,
            Contact contact,
            Instant since,
            String why,
            boolean answersWrongly,
            Map<String, String> deadProxies,
            boolean planned,
            Optional<MissingLink> link,
            boolean slow,
            String dns) {

        /** Creates the overview's input for a node, with no known break in the network path to it. */
        public OfNode(
                String name,
                Contact contact,
                Instant since,
                String why,
                Map<String, String> deadProxies,
                boolean planned) {
            this(name, contact, since, why, false, deadProxies, planned, Optional.empty(), false, "");
        }
    }

    /**
     * A missing link to a node that a third node still reaches.
     *
     * @param via the third node
     * @param requests true if clients' requests take that detour; otherwise only the reports of the node's Outrider do
     */
    public record MissingLink(String via, boolean requests) {}

    /**
     * The input for one service.
     *
     * @param site whether it speaks HTTP
     * @param backends without those that are absent
     * @param deadProxy this node's proxy that its clients need, if that is dead
     */
    public record OfService(
            String name,
            boolean site,
            List<OfBackend> backends,
            List<String> dependsOn,
            Optional<String> panic,
            Optional<String> deadProxy) {}

    /**
     * The input for one backend.
     *
     * @param status its status by Outrider's checks; also down if the proxy has taken it out
     * @param serving whether it gets new sessions
     * @param silent true if not even its host answers
     * @param planned whether it is drained or in a maintenance window
     * @param fault why its checks fail, if that is no fault of the backend
     * @param server its name in a followed HAProxy, as {@code backend/server}
     * @param failedStatus the status with which the application itself has failed its last check
     * @param undecided whether the proxy's own health check is about to take it out, or Outrider's to find it up
     */
    public record OfBackend(
            String name,
            String node,
            BackendVerdict.Status status,
            boolean serving,
            boolean silent,
            boolean planned,
            Instant since,
            String why,
            Optional<NonBackendCheckFailure> fault,
            Optional<String> server,
            OptionalInt failedStatus,
            boolean undecided) {
        /** Creates the input for a backend that is no server of a followed HAProxy. */
        public OfBackend(
                String name,
                String node,
                BackendVerdict.Status status,
                boolean serving,
                boolean silent,
                boolean planned,
                Instant since,
                String why,
                Optional<NonBackendCheckFailure> fault) {
            this(
                    name,
                    node,
                    status,
                    serving,
                    silent,
                    planned,
                    since,
                    why,
                    fault,
                    Optional.empty(),
                    OptionalInt.empty(),
                    false);
        }

        /** Creates the input for a backend whose checks have no {@link NonBackendCheckFailure}. */
        public OfBackend(
                String name,
                String node,
                BackendVerdict.Status status,
                boolean serving,
                boolean silent,
                boolean planned,
                Instant since,
                String why) {
            this(name, node, status, serving, silent, planned, since, why, Optional.empty());
        }

        boolean hasCheckFault() {
            return fault.isPresent() && isDown() && !planned;
        }

        boolean isDown() {
            return status == BackendVerdict.Status.DOWN;
        }

        boolean isFaulty() {
            return !planned && (isDown() || status == BackendVerdict.Status.HELD);
        }
    }

    /**
     * A step that fails for one name.
     *
     * @param node the node at which it fails
     * @param services the services that it concerns; none if the name has become no service
     */
    public record OfName(SiteRequestPathFault name, String node, List<String> services) {

        public RequestPathStepFault fault() {
            return name.fault();
        }
    }

    OfNode self() {
        return nodes.getFirst();
    }

    /** Returns true if this node is isolated, so that its knowledge of that other node is out of date. */
    boolean isOutOfSight(String node) {
        return isolation.isPresent() && !node.equals(self().name());
    }

    /** Returns the noted cause that this node has lost its own address. */
    static Optional<Cause> lostAddress(List<Cause> noted) {
        return noted.stream()
                .filter(cause -> cause.kind() == CauseKind.ISOLATION)
                .findFirst();
    }
}
