package org.bolabaden.outrider.features.alerts.messages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;

/** Three nodes that send to one phone. Time passes in seconds, and each node hears its peers every two. */
final class SharedPhone {
    final Node alder;
    final Node birch;
    final Node cedar;
    final List<Node> nodes;
    final List<NotificationMessage> messages = new ArrayList<>();
    Set<String> crashed = Set.of();
    private final NotificationReceiver.Pace pace;
    private int second;

    /** Creates a phone with {@code alert_after: 0s}. */
    SharedPhone() {
        this(NotificationReceiver.Pace.WEBHOOK);
    }

    SharedPhone(NotificationReceiver.Pace pace) {
        this.pace = pace;
        alder = new Node("alder");
        birch = new Node("birch");
        cedar = new Node("cedar");
        nodes = List.of(alder, birch, cedar);
    }

    final class Node {
        final String name;
        boolean runs = true;
        boolean reachesThePhone = true;
        /**
         * False for a node that is cut off from its peers, or runs a release that tells them nothing of its messages.
         */
        boolean shares = true;

        Condition own = Condition.WELL;
        private final FleetNotificationLock lock;
        private NotificationTracker tracker;
        private List<Cause> causes = List.of();
        private Map<String, AlertDeliveryReport> heard = Map.of();

        Node(String name) {
            this.name = name;
            lock = new FleetNotificationLock(name);
            restart();
        }

        void restart() {
            tracker = new NotificationTracker(
                    name, new ReceiverEventFilter("phone", NotificationReceiver.Selection.DEFAULT, pace, true), now());
            tracker.resume(causes, now());
            runs = true;
        }

        void sees(Cause... present) {
            causes = List.of(present);
        }

        void logs(Event event) {
            tracker.onEvent(event, now());
        }

        private void poll() {
            heard = nodes.stream()
                    .filter(peer -> peer != this && peer.runs && peer.shares && shares)
                    .collect(Collectors.toMap(
                            peer -> peer.name,
                            peer -> new AlertDeliveryReport(
                                    "phone", peer.lock.ticket(), peer.tracker.delivered(now()))));
        }

        private void work() {
            Overview overview = new Overview(
                    Condition.WELL,
                    "",
                    causes,
                    Map.of("wiki", Condition.WELL, "shop", Condition.WELL),
                    nodes.stream().collect(Collectors.toMap(node -> node.name, node -> node.own)));
            var _ = tracker.onAlerts(new FiringAlerts(overview, _ -> false, crashed), now());
            tracker.compare(heard.values(), now());
            // A node that does not reach the phone hangs in its attempt, and stays announced.
            if (lock.take(tracker.due(now()), heard, now()) && reachesThePhone) {
                messages.add(tracker.message(now()));
                tracker.markNotified(messages.getLast());
                lock.end();
            }
        }
    }

    private Instant now() {
        return Heard.START.plusSeconds(second);
    }

    void allSee(int seconds, Cause... causes) {
        nodes.forEach(node -> node.sees(causes));
        pass(seconds);
    }

    void pass(int seconds) {
        for (int end = second + seconds; second < end; second++) {
            nodes.stream()
                    .filter(node -> (second + nodes.indexOf(node)) % 2 == 0)
                    .forEach(Node::poll);
            nodes.stream().filter(node -> node.runs).forEach(Node::work);
        }
    }

    /** Returns the titles without their durations. */
    List<String> titles() {
        return messages.stream()
                .map(message -> NotificationTextFormatter.title(message).replaceAll(", after [0-9.]+ \\w+", ""))
                .toList();
    }

    static Cause ofCedar(CauseKind kind, String title, String... sites) {
        return Cause.of(kind, "cedar", title, "", "")
                .as(Condition.DOWN, List.of(sites))
                .aboutNode("cedar")
                .began(Heard.START);
    }

    static Cause deadTraefik(String... sites) {
        return ofCedar(CauseKind.PROXY, "Traefik on cedar is down", sites);
    }
}
