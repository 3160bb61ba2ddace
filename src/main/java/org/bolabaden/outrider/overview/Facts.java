package org.bolabaden.outrider.overview;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.drain.Drain;
import org.bolabaden.outrider.health.Isolation;
import org.bolabaden.outrider.health.Verdict;

/**
 * What an overview is made of.
 *
 * @param nodes this one first
 * @param noted causes that need no reasoning, such as a file that is refused
 */
public record Facts(
        Instant now,
        List<OfNode> nodes,
        List<OfService> services,
        List<Drain> drains,
        Optional<Isolation> isolation,
        List<Cause> noted) {
    /** The proxies, as they are called in causes and between nodes. */
    public static final String HAPROXY = "HAProxy";

    public static final String TRAEFIK = "Traefik";

    /** Stands in why a node does not answer, if an Outrider answers there that calls itself otherwise. */
    public static final String OTHER_NAME = "it is the sidecar of ";

    /** Whether a node's Outrider answers. */
    public enum Contact {
        ANSWERS,
        /** The last question failed, or none was asked yet. */
        DOUBTFUL,
        SILENT,
        /** It is a host with backends, and no peer. */
        NONE
    }

    /**
     * A node.
     *
     * @param since when it came into that contact
     * @param why it does not answer
     * @param deadProxies why each is held for dead, by its name
     * @param planned whether it is drained or in a maintenance window
     * @param link how this node gets round a missing link to it; empty: the link is there, or no other node reaches it either
     */
    public record OfNode(
            String name,
            Contact contact,
            Instant since,
            String why,
            Map<String, String> deadProxies,
            boolean planned,
            Optional<MissingLink> link) {

        /** One to which no link is known to be missing. */
        public OfNode(
                String name,
                Contact contact,
                Instant since,
                String why,
                Map<String, String> deadProxies,
                boolean planned) {
            this(name, contact, since, why, deadProxies, planned, Optional.empty());
        }
    }

    /**
     * A node that this one does not reach, and a third one does.
     *
     * @param way the third node
     * @param requests whether visitors' requests go by that way; else only the reports of the node's Outrider do
     */
    public record MissingLink(String way, boolean requests) {}

    /**
     * A service.
     *
     * @param site whether it speaks HTTP
     * @param backends without those that are absent
     * @param deadProxy this node's proxy that its visitors need, if that is dead
     */
    public record OfService(
            String name,
            boolean site,
            List<OfBackend> backends,
            List<String> dependsOn,
            Optional<String> panic,
            Optional<String> deadProxy) {}

    /**
     * A backend.
     *
     * @param status by our checks; down too where the proxy has taken it out
     * @param serving whether it gets new sessions
     * @param silent whether not even its host answers
     * @param planned whether it is drained or in a maintenance window
     * @param fault why its checks fail, if that is no fault of the backend
     */
    public record OfBackend(
            String name,
            String node,
            Verdict.Status status,
            boolean serving,
            boolean silent,
            boolean planned,
            Instant since,
            String why,
            Optional<CheckFault> fault) {

        /** One whose failures, if any, are its own. */
        public OfBackend(
                String name,
                String node,
                Verdict.Status status,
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
            return status == Verdict.Status.DOWN;
        }

        boolean isTrouble() {
            return !planned && (isDown() || status == Verdict.Status.HELD);
        }
    }

    OfNode self() {
        return nodes.getFirst();
    }

    /** Whether what is known of that node is from before this one was cut off. */
    boolean isOutOfSight(String node) {
        return isolation.isPresent() && !node.equals(self().name());
    }
}
