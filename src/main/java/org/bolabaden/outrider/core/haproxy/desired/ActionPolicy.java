package org.bolabaden.outrider.core.haproxy.desired;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ActionChoices;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Keyword;
import org.bolabaden.outrider.core.haproxy.cfg.BackendSettings;
import org.bolabaden.outrider.core.haproxy.desired.ActionLimit.Kind;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Says which actions a hand-written backend allows. This is the only place that decides it. Pure.
 *
 * <p>All actions need a backend whose keywords are known, whose clients may go to any server, and whose checks no
 * operator has overruled. A removal also must do no more than to spread new clients over the other servers. Weights
 * must be Outrider's alone to set, and need HTTP's counters. An ejection needs all of that.
 *
 * <p>The socket shows the mode, the algorithm, a cookie, backups, agents and SRV records. Only haproxy.cfg shows a
 * {@code stick} rule, so without the file a backend is safe only in a HAProxy that has no stick table at all.
 */
public final class ActionPolicy {
    private static final int MAX_KEYWORD_LENGTH = 60;
    // The algorithms that spread sessions by weight alone. The others keep a client on one server, or have an order.
    private static final Set<String> SPREADING = Set.of("roundrobin", "leastconn", "random");
    private static final String STATIC = "static-rr";

    private final ActualState actual;
    private final Map<String, List<ServerState>> servers;
    private final Map<String, BackendSettings> settings;
    private final RuntimeOverrides overrides;
    private final Map<String, Set<String>> trackers = new HashMap<>();

    ActionPolicy(ActualState actual, Map<String, BackendSettings> settings, RuntimeOverrides overrides) {
        this.actual = actual;
        this.servers = actual.byBackend();
        this.settings = settings;
        this.overrides = overrides;
        actual.serverStats().values().stream()
                .filter(ProxyStats::tracks)
                .forEach(row -> trackers.computeIfAbsent(row.tracked().replaceFirst("/.*", ""), _ -> new TreeSet<>())
                        .add(row.proxy()));
    }

    public static boolean spreads(String algorithm) {
        return SPREADING.contains(algorithm);
    }

    public static boolean goesByIdleness(@Nullable ProxyStats backend) {
        return backend != null && backend.algorithm().equals("leastconn");
    }

    /** Returns what the backend of a service allows. */
    AllowedActions of(String backend, ServicePlan service) {
        boolean byRole = service.singlePrimary() || service.service().readsOf().isPresent();
        return byRole ? AllowedActions.BY_ROLE : of(backend, service.service().actions());
    }

    AllowedActions of(String backend, ActionChoices choices) {
        List<ActionLimit> limits = new ArrayList<>(new Conditions(backend).limits());
        for (String tracker : trackers.getOrDefault(backend, Set.of())) {
            if (!tracker.equals(backend)) {
                limits.add(ofTracker(tracker));
            }
        }
        limits.sort(Comparator.comparing(ActionLimit::kind));
        return new AllowedActions(limits, choices);
    }

    /** A removal here is one in the tracking backend too, which may have other clients, and other rules for them. */
    private static ActionLimit ofTracker(String tracker) {
        return new ActionLimit(Kind.UNSAFE_REMOVAL, "the backend " + tracker + " tracks its servers");
    }

    /** The conditions of one backend. Each that does not hold adds a limit. */
    private final class Conditions {
        private final List<ActionLimit> limits = new ArrayList<>();
        private final List<ServerState> backendServers;
        private final BackendSettings file;
        private final boolean isMissingInFiles;
        private final Optional<ProxyStats> row;

        Conditions(String backend) {
            backendServers = servers.getOrDefault(backend, List.of());
            file = settings.getOrDefault(backend, BackendSettings.UNREAD);
            isMissingInFiles = !settings.isEmpty() && !settings.containsKey(backend);
            row = Optional.ofNullable(actual.backendStats().get(backend));
        }

        List<ActionLimit> limits() {
            ofOperator();
            if (backendServers.size() == 1) {
                limit(Kind.UNSAFE, "it has only one server");
            }
            file.keywords().forEach(this::ofKeyword);
            ofBalancing();
            ofRemoval();
            ofWeights();
            if (backendServers.stream().anyMatch(server -> isActive(server) && !server.checkConfigured())) {
                limitRests("no 'check' would end a rest after a crash of Outrider's");
            }
            if (!file.complete()) {
                limitRests("it may have a 'slowstart' that Outrider cannot see");
            }
            return limits;
        }

        private void limitRests(String reason) {
            if (goesByIdleness(row.orElse(null))) {
                limit(Kind.NO_RESTS, reason);
            }
        }

        private void ofOperator() {
            limit(
                    Kind.OVERRULED,
                    server -> server.checkConfigured() && !server.checkEnabled() && !server.inMaintenance(),
                    server -> "the health check of " + server.ref() + " is disabled");
            limit(
                    Kind.OVERRULED,
                    server -> overrides.overruled().containsKey(server.ref()),
                    server -> "an operator " + overrides.overruled().get(server.ref()));
        }

        private void ofKeyword(Keyword keyword) {
            String quoted = quoted(keyword.text());
            switch (keyword.effect()) {
                case AFFINITY -> limit(Kind.UNSAFE, quoted + " keeps clients at one server");
                case ENDS_SESSIONS -> limit(Kind.UNSAFE_REMOVAL, quoted + " would end open sessions");
                case OTHER_PATH ->
                    limit(Kind.UNSAFE_REMOVAL, "with " + quoted + " HAProxy takes another path to the servers");
                case OTHER_DESTINATION -> limit(Kind.UNSAFE, quoted + " sends clients to another address");
                case FOLLOWS_EACH_RETURN -> limitRests(quoted + " would act on each rest");
                case UNKNOWN -> limit(Kind.UNSAFE, "Outrider does not know " + quoted);
                case NONE -> {}
            }
        }

        private void ofBalancing() {
            String shown = row.map(ProxyStats::algorithm).orElse("");
            // The socket has one word for "random" and "sticky".
            String algorithm =
                    shown.isEmpty() || shown.equals("random") ? file.balance().orElse(shown) : shown;
            if (row.filter(ProxyStats::hasCookie).isPresent()) {
                limit(Kind.UNSAFE, "'cookie' keeps clients at one server");
            }
            if (algorithm.equals(STATIC)) {
                limit(Kind.FIXED_WEIGHTS, "'balance static-rr' takes no new weights");
            } else if (!algorithm.isEmpty() && !spreads(algorithm)) {
                String reason = quoted("balance " + algorithm) + " keeps clients at one server";
                limit(Kind.UNSAFE, reason);
                limit(Kind.FIXED_WEIGHTS, reason);
            }
            if (!file.complete() && (shown.isEmpty() || overrides.mayHaveStickTables())) {
                limit(
                        Kind.UNSAFE,
                        (shown.isEmpty()
                                        ? "the socket does not show its algorithm"
                                        : "a stick table may keep its clients")
                                + (file.equals(BackendSettings.UNREAD)
                                        ? " and Outrider cannot read its haproxy.cfg (set haproxy.config)"
                                        : " and haproxy.cfg may differ from what HAProxy runs"));
            }
        }

        private void ofRemoval() {
            long active = backendServers.stream()
                    .filter(server -> !actual.backup(server.ref()) && server.initialWeight() > 0 && !isSpare(server))
                    .count();
            // Among several HTTP servers the peers take the clients, and a backup is seldom more than a page of
            // apologies.
            limit(
                    Kind.UNSAFE_REMOVAL,
                    server -> actual.backup(server.ref()) && (!isHttp() || active < 2),
                    server ->
                            "clients would move to the 'backup' " + server.ref().server());
            limit(
                    Kind.NO_REMOVAL,
                    server -> Stream.ofNullable(actual.serverStats().get(server.ref()))
                            .anyMatch(ProxyStats::tracks),
                    server -> server.ref().server() + " takes its state from another server by 'track'");
            file.countedBy()
                    .ifPresent(fetch -> limit(
                            fetch.contains("weight") ? Kind.UNSAFE : Kind.UNSAFE_REMOVAL,
                            "a rule with " + quoted(fetch) + " depends on its servers' states"));
            if (isMissingInFiles) {
                limit(
                        Kind.UNSAFE,
                        "no backend of its haproxy.cfg has that name (set haproxy.config to all of HAProxy's files)");
            }
        }

        private void ofWeights() {
            if (!isHttp()) {
                limit(Kind.INCOMPARABLE, "'mode tcp' has no responses to judge");
            }
            limit(
                    Kind.FIXED_WEIGHTS,
                    server -> isActive(server) && server.agentConfigured(),
                    _ -> "'agent-check' sets the weights");
            Predicate<ServerState> bySrvRecord = server -> server.fromSrvRecord() && !file.ignoresSrvWeights();
            limit(Kind.CONTESTED_WEIGHTS, bySrvRecord, _ -> "SRV records set the weights");
            // A weight of 0 means the same on every scale, so the others can still be scaled.
            limit(
                    Kind.FIXED_WEIGHTS,
                    server -> isActive(server)
                            && !bySrvRecord.test(server)
                            && server.weight() > 0
                            && overrides.foreignWeights().contains(server.ref()),
                    server -> "the weight of " + server.ref() + " was set on the socket");
        }

        private boolean isActive(ServerState server) {
            return !actual.backup(server.ref());
        }

        private boolean isHttp() {
            return row.filter(ProxyStats::isHttp).isPresent();
        }

        private void limit(Kind kind, Predicate<ServerState> applies, Function<ServerState, String> reason) {
            backendServers.stream().filter(applies).findFirst().ifPresent(server -> limit(kind, reason.apply(server)));
        }

        private void limit(Kind kind, String reason) {
            limits.add(new ActionLimit(kind, reason));
        }
    }

    private static boolean isSpare(ServerState server) {
        return (server.disabledInFile() && server.putIntoMaintenance()) || server.unresolved();
    }

    private static String quoted(String keyword) {
        return "'" + PrintableText.line(keyword, MAX_KEYWORD_LENGTH) + "'";
    }
}
