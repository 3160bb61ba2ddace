package org.bolabaden.outrider.core.haproxy.follow;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.cfg.SwitchableBackends;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;

/**
 * Adds the backends of a followed HAProxy to the user's configuration. While HAProxy is silent, its last services stay.
 * Thread-safe.
 */
public final class HaproxyBackendDiscovery implements DiagnosticsProvider {
    private final Supplier<Configuration> written;
    private final boolean follows;
    private final Optional<Path> config;
    private final Map<String, String> seen = new ConcurrentHashMap<>();
    private Optional<ActualState> actual = Optional.empty();
    private Map<String, HaproxyCfgHealthCheck> checks = Map.of();
    private final UnusedBackends use = new UnusedBackends();
    private Set<String> switchable = Set.of();
    private Set<String> unused = Set.of();
    private List<Object> lastInputs = List.of();
    private volatile FollowedRegistry services;
    private volatile boolean fileChanged;

    /** Asks a followed HAProxy once, so that the first configuration has its services. */
    public HaproxyBackendDiscovery(Supplier<Configuration> written) {
        NodeSettings.Haproxy settings = written.get().settings().haproxy();
        this.written = written;
        this.follows = settings.followed();
        this.config = settings.config();
        this.services = FollowedRegistry.none(written.get().registry());
        settings.socket()
                .filter(_ -> follows)
                .flatMap(HaproxyBackendDiscovery::read)
                .ifPresent(this::take);
    }

    private static Optional<ActualState> read(String socket) {
        try {
            return Optional.of(ActualState.read(new RuntimeSocket(socket).followed(true)));
        } catch (IOException notThere) {
            // The reconcile loop says why, and keeps trying.
            return Optional.empty();
        }
    }

    /** Returns the user's configuration with HAProxy's services. */
    public synchronized Configuration running() {
        Configuration user = written.get();
        if (actual.isEmpty()) {
            return user;
        }
        ActualState now = actual.get();
        List<Object> inputs = List.of(user, now.servers(), now.serverStats().keySet(), checks, unused);
        if (!inputs.equals(lastInputs)) {
            lastInputs = inputs;
            services = FollowedRegistry.of(
                    user.registry(), user.settings().healthChecks().schedule(), now, checks, unused);
            services.registry()
                    .services()
                    .keySet()
                    .forEach(name -> seen.put(NodeLookup.lower(name.value()), name.value()));
            seen.keySet().retainAll(user.registry().entries().keySet());
        }
        return new Configuration(user.settings(), services.registry(), user.at());
    }

    /**
     * Takes a reading, and returns true if the services have changed. HAProxy's files are read once for each worker.
     */
    synchronized boolean take(ActualState now) {
        if (!follows) {
            return false;
        }
        Registry before = services.registry();

        if (actual.map(ActualState::worker).filter(now.worker()::continues).isEmpty()) {
            HaproxyConfigLocator.Found found = new HaproxyConfigLocator(config, List.of()).read(now.worker());
            fileChanged = found.changed();
            checks = HaproxyCfgHealthCheck.byBackend(found.text(), found.changed());
            switchable = SwitchableBackends.of(found.text());
            lastInputs = List.of();
        }
        unused = use.after(now, switchable);
        actual = Optional.of(now);
        return !running().registry().equals(before);
    }

    synchronized Optional<ActualState> lastReading() {
        return actual;
    }

    @Override
    public List<Cause> causes(Instant now) {
        List<Cause> causes = new ArrayList<>(services.causes(seen));
        if (fileChanged) {
            causes.add(Cause.of(
                            CauseKind.HAPROXY_DIFFERS,
                            "haproxy.cfg",
                            "haproxy.cfg has changed since HAProxy loaded it",
                            "Reload HAProxy when the file is ready.",
                            "")
                    .as(Condition.WELL)
                    .effect("Until HAProxy is reloaded, Outrider copies no health check from the file,"
                            + " and relies on HAProxy's check results."));
        }
        return causes;
    }

    /**
     * Tells which of the {@link SwitchableBackends} have lost a server that no client misses: HAProxy has sent them none
     * since. It has no effects, and is not thread-safe.
     */
    static final class UnusedBackends {
        private Map<String, Use> uses = Map.of();
        private long uptime = -1;

        /**
         * What one reading shows of a backend.
         *
         * @param missed whether a client has come since an earlier reading at which it was failing
         */
        private record Use(long clients, boolean failing, boolean asked, boolean missed) {
            static final Use NONE = new Use(0, false, false, false);

            Use next(long now, boolean fails) {
                boolean more = now > 0 && now != clients;
                return new Use(now, fails, more, fails && (missed || (failing && more)));
            }

            boolean isUnused() {
                return !missed && (clients == 0 || (failing && !asked));
            }
        }

        /** Returns the unused backends. A backend that has never had a client is one before its servers stop. */
        Set<String> after(ActualState actual, Set<String> switchable) {
            // Between two full readings only the states are read.
            if (actual.worker().uptimeSeconds() != uptime || !uses.keySet().equals(switchable)) {
                uptime = actual.worker().uptimeSeconds();
                Set<String> failing = actual.servers().values().stream()
                        .filter(server -> server.operational() == 0 && !server.inMaintenance())
                        .map(server -> server.ref().backend())
                        .collect(Collectors.toSet());
                Map<String, Use> before = uses;
                uses = switchable.stream()
                        .collect(Collectors.toMap(
                                backend -> backend,
                                backend -> before.getOrDefault(backend, Use.NONE)
                                        .next(clients(actual, backend), failing.contains(backend))));
            }
            return uses.entrySet().stream()
                    .filter(use -> use.getValue().isUnused())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        private static long clients(ActualState actual, String backend) {
            ProxyStats row = actual.backendStats().get(backend);
            return row == null ? 0 : row.traffic().requests();
        }
    }
}
