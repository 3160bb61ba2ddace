package org.bolabaden.outrider.core.haproxy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.core.haproxy.cfg.ConfigLineTokenizer;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.TrafficTotals;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * Tells where clients reach each backend of the running HAProxy, and how many have. It asks HAProxy nothing. Not
 * thread-safe.
 */
public final class HaproxyFrontends {

    // A rule that computes the backend's name may lead to any.
    private static final String ANY = "";

    private final HaproxyReconcileLoop reconcileLoop;
    private final Optional<HaproxyConfigLocator> locator;
    private Map<String, List<Bind>> binds = Map.of();
    private Optional<WorkerInfo> worker = Optional.empty();
    private long workers;
    private long countedAt;
    private Map<String, RequestCounts> requests = Map.of();
    private Map<String, Bytes> bytes = Map.of();

    /** What a TCP backend has carried in the present worker, and in how many sessions. */
    public record Bytes(long sessions, long fromClients, long toClients) {
        public static final Bytes NONE = new Bytes(0, 0, 0);
    }

    /** An address at which this machine reaches a frontend. */
    public record Bind(Endpoint address, boolean tls) {}

    /**
     * What one worker has.
     *
     * @param worker a number that changes with each reload and restart
     * @param backends HAProxy's backend of each service
     * @param binds the addresses that lead to each backend; empty if HAProxy's files are not read
     */
    public record Reading(long worker, Map<ServiceName, String> backends, Map<String, List<Bind>> binds) {

        public List<Bind> leadingTo(String backend) {
            return binds.getOrDefault(backend, binds.getOrDefault(ANY, List.of()));
        }

        /** Returns the part that concerns one service, which is cheap to compare. */
        public Reading about(ServiceName service) {
            String backend = backends.get(service);
            return backend == null
                    ? new Reading(worker, Map.of(), Map.of())
                    : new Reading(
                            worker,
                            Map.of(service, backend),
                            binds.isEmpty() ? binds : Map.of(backend, leadingTo(backend)));
        }
    }

    /** Follows that stage's HAProxy. Its files are not read if built-in templates make all frontends. */
    public HaproxyFrontends(HaproxySyncStage stage, NodeSettings settings) {
        List<NodeSettings.Template> templates = settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .toList();
        this.reconcileLoop = stage.reconcileLoop();
        this.locator =
                templates.stream().filter(NodeSettings.Template::isBuiltin).count() > 1
                        ? Optional.empty()
                        : Optional.of(new HaproxyConfigLocator(
                                settings.haproxy().config(),
                                templates.stream()
                                        .map(NodeSettings.Template::output)
                                        .toList()));
    }

    /** Returns empty if HAProxy does not answer, or takes no commands. Reads its files once for each worker. */
    public Optional<Reading> read() {
        if (reconcileLoop.socketFault().isPresent()) {
            return Optional.empty();
        }
        return reconcileLoop.reading().statistics().map(stats -> {
            WorkerInfo now = stats.state().worker();
            // In a container, a HAProxy that has started anew gives its worker the same pid again.
            if (worker.filter(now::continues).isEmpty()) {
                workers++;
                binds = locator.map(found -> parse(found.read(now).text())).orElse(Map.of());
            }
            worker = Optional.of(now);
            return new Reading(workers, stats.mapping().backends(), binds);
        });
    }

    /** Returns the present worker's counters of each service's backend that has had a client. */
    public Map<String, RequestCounts> requests() {
        reconcileLoop
                .reading()
                .statistics()
                .filter(stats -> stats.readAt() != countedAt)
                .ifPresent(stats -> {
                    Map<String, RequestCounts> counted = new HashMap<>();
                    Map<String, Bytes> carried = new HashMap<>();
                    stats.state().backendStats().forEach((backend, row) -> {
                        TrafficTotals traffic = row.traffic();
                        if (traffic.requests() > 0) {
                            counted.put(backend, traffic.counts());
                        }
                        if (traffic.requests() > 0 && !traffic.http()) {
                            carried.put(backend, new Bytes(traffic.requests(), traffic.bytesIn(), traffic.bytesOut()));
                        }
                    });
                    countedAt = stats.readAt();
                    requests = counted;
                    bytes = carried;
                });
        return requests;
    }

    /** Returns a backend's bytes as of the last call of {@link #requests}. */
    public Bytes bytes(String backend) {
        return bytes.getOrDefault(backend, Bytes.NONE);
    }

    /** Returns the addresses of the frontends that name each backend. */
    public static Map<String, List<Bind>> parse(String configuration) {
        Map<String, List<Bind>> all = new HashMap<>();
        for (HandWrittenConfigSections.Section section : HandWrittenConfigSections.split(configuration)) {
            if (section.word().equals("frontend") || section.word().equals("listen")) {
                List<List<String>> lines = section.lines().stream()
                        .map(ConfigLineTokenizer::of)
                        .filter(words -> words.size() > 1)
                        .toList();
                List<Bind> bound =
                        lines.stream().flatMap(HaproxyFrontends::binds).toList();
                lines.stream()
                        .filter(words -> Set.of("listen", "default_backend", "use_backend")
                                .contains(words.getFirst()))
                        .map(words -> words.get(1).contains("%") ? ANY : words.get(1))
                        .distinct()
                        .forEach(backend -> all.computeIfAbsent(backend, _ -> new ArrayList<>())
                                .addAll(bound));
            }
        }
        return all;
    }

    private static Stream<Bind> binds(List<String> words) {
        if (!words.getFirst().equals("bind") || words.contains("accept-proxy")) {
            return Stream.empty();
        }
        return BindAddress.parse(String.join(" ", words)).stream()
                .filter(bind -> !bind.isSpecific() || HostName.isValid(bind.host()))
                .map(bind -> new Bind(
                        new Endpoint(bind.isSpecific() ? bind.host() : bind.ipv6() ? "::1" : "127.0.0.1", bind.port()),
                        words.contains("ssl")));
    }
}
