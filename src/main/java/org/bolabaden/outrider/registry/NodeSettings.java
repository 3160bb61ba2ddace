package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * This node's settings: watcher.yaml, with the environment laid over it and all defaults filled in.
 *
 * @param node this node's name; default: the machine's host name
 * @param nodeIsWritten whether somebody wrote that name, and it is not the default
 * @param source the registry file
 * @param templates proxy configurations to render
 * @param healthChecks thresholds and defaults of all checks
 * @param haproxy the HAProxy beside us; empty socket: there is none
 * @param traefik what the Traefik beside us calls its entry points and resolver, and where its metrics are
 * @param api where the HTTP interface listens
 * @param peers the other sidecars
 * @param otlp where metrics, traces and logs are sent besides
 * @param events where the event log goes beside standard output
 * @param receivers who is told when something goes wrong
 * @param dns this node's own public records; empty: none are kept
 * @param stateDir what must survive a restart is kept here
 * @param registryMay what the registry may do here besides naming services; empty: nobody said
 * @param discovery how what the Traefik beside us serves becomes the others' too; empty: not at all
 * @param statusPage what everybody may see; empty: nothing
 * @param certificates where the certificates of the fleet come from; empty: this node takes no part in that
 */
public record NodeSettings(
        NodeName node,
        boolean nodeIsWritten,
        Path source,
        List<Template> templates,
        HealthChecks healthChecks,
        Haproxy haproxy,
        Traefik traefik,
        Api api,
        Peers peers,
        Otlp otlp,
        Events events,
        List<Receiver> receivers,
        Optional<DnsSettings> dns,
        Path stateDir,
        Optional<RegistryRights> registryMay,
        Optional<DiscoverySettings> discovery,
        Optional<StatusPageSettings> statusPage,
        Optional<CertificateSettings> certificates) {
    public NodeSettings {
        receivers = List.copyOf(receivers);
        templates = List.copyOf(templates);
    }

    /** What the registry may do here besides naming services. */
    public RegistryRights rights() {
        return registryMay.orElse(RegistryRights.EVERYTHING);
    }

    /** Where this node's own commands reach its sidecar; empty: by {@code api.listen} alone. */
    public Optional<Path> commandSocket() {
        return api.socket().path(stateDir);
    }

    /** What this node shows to other sidecars, and its own commands to it; empty: nothing. */
    public Optional<CheckTls.Credentials> clientCredentials() {
        return peers.credentials().or(() -> api.tls().map(ApiTls::own));
    }

    /**
     * One file to render.
     *
     * @param input a template file, or {@code builtin:…}
     * @param output the file to write
     * @param validate a command that judges the candidate, without a shell; empty: none
     * @param reload a command that makes the proxy read it, without a shell; empty: none
     */
    public record Template(String input, Path output, List<String> validate, List<String> reload) {
        public Template {
            validate = List.copyOf(validate);
            reload = List.copyOf(reload);
        }
    }

    /**
     * Thresholds, and the defaults of every check.
     *
     * @param schedule what a check uses when the registry does not say
     * @param consecutiveFailures failed checks in a row that take a backend out (HAProxy's {@code fall}); 1 to 100
     * @param recovery passed checks in a row that bring it back (HAProxy's {@code rise}); 1 to 100
     * @param fastInterval from start to start while a backend is undecided; at most the interval is used
     * @param jitter each regular interval is shortened by up to this share of itself; 0 to 0.5
     * @param maxConcurrent checks in flight at once; a check beyond it is late, not failed; 1 to 65536
     * @param passive whether a sign of trouble in HAProxy's own counters has a backend checked at once
     * @param judgement how one backend is judged beyond rise and fall
     * @param pool what a pool does beyond up and down
     * @param frontDoor how this node looks at its own edge; empty: it does not
     */
    public record HealthChecks(
            Check.Schedule schedule,
            int consecutiveFailures,
            int recovery,
            Duration fastInterval,
            double jitter,
            int maxConcurrent,
            boolean passive,
            HealthRules judgement,
            PoolRules pool,
            Optional<FrontDoorRules> frontDoor) {
        public static final HealthChecks DEFAULT = new HealthChecks(
                new Check.Schedule(Duration.ofSeconds(2), Duration.ofMillis(500)),
                3,
                2,
                Duration.ofMillis(250),
                0.2,
                1024,
                true,
                HealthRules.DEFAULT,
                PoolRules.NONE,
                Optional.of(FrontDoorRules.DEFAULT));

        /**
         * From start to start of the checks that follow a sign of trouble: as many as a verdict needs, over one fast
         * interval.
         */
        public Duration succession() {
            return fastInterval.dividedBy(Math.max(1, consecutiveFailures - 1));
        }

        public HealthChecks {
            requireRange("consecutive_failures", consecutiveFailures, 1, 100);
            requireRange("recovery", recovery, 1, 100);
            requireRange("max_concurrent", maxConcurrent, 1, 65_536);
            if (!(jitter >= 0 && jitter <= 0.5)) {
                throw new IllegalArgumentException("jitter out of range: " + jitter + " (0 to 0.5, or 0% to 50%)");
            }
            if (fastInterval.compareTo(Duration.ofMillis(50)) < 0) {
                throw new IllegalArgumentException("fast_interval out of range: " + fastInterval + " (50ms or more)");
            }
        }

        private static void requireRange(String key, int value, int least, int most) {
            if (value < least || value > most) {
                throw new IllegalArgumentException(
                        key + " out of range: " + value + " (" + least + " to " + most + ")");
            }
        }
    }

    /**
     * The HAProxy beside us.
     *
     * @param socket its runtime API: a path, or {@code host:port}; empty: no HAProxy is driven
     * @param masterSocket its master's runtime API, of the same form
     * @param httpBind the bind of {@code builtin:haproxy-http}
     * @param httpsBind its TLS bind
     * @param certificate its certificate file
     * @param tcpBind the address that {@code builtin:haproxy-tcp} binds each service's port on, {@code *} for all of IPv4;
     *     empty: all of both families
     * @param program the HAProxy that judges files; empty: the one on the path, or in {@code /usr/sbin}
     * @param log where its access log goes: {@code stdout}, a UNIX socket or {@code host:port}; empty: nowhere
     * @param config what it is started with ({@code -f}): a file or a directory; empty: found where it can be
     * @param proxies whose connections to the http services begin with a header of the PROXY protocol, as CIDR
     * @param trustedProxies whose X-Forwarded-For and X-Real-Ip are passed on, as CIDR; not present: every client's
     */
    public record Haproxy(
            Optional<String> socket,
            Optional<String> masterSocket,
            String httpBind,
            String httpsBind,
            Optional<Path> certificate,
            String tcpBind,
            Optional<Path> program,
            Optional<String> log,
            Optional<Path> config,
            List<String> proxies,
            Optional<List<String>> trustedProxies) {
        public static final Haproxy NONE = new Haproxy(
                Optional.empty(),
                Optional.empty(),
                ":80",
                ":443",
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /**
     * The Traefik beside us, for {@code builtin:traefik-http} and for the metrics.
     *
     * @param httpEntryPoint the entry point of plain HTTP; empty: routers name none, and listen on all default ones
     * @param httpsEntryPoint the entry point of HTTPS; empty: Traefik ends no TLS for us
     * @param certificateResolver the resolver of the certificates; empty: the entry point's own, or Traefik's store
     * @param metrics where its own metrics are read; empty: nowhere
     * @param passiveChecks whether it passes a pool over whose server refuses, before a check has noticed
     * @param version its release; empty: not said
     * @param api where it tells what it has; empty: beside the metrics, if they are read
     * @param middlewares what each request passes first
     */
    public record Traefik(
            Optional<String> httpEntryPoint,
            Optional<String> httpsEntryPoint,
            Optional<String> certificateResolver,
            Optional<URI> metrics,
            boolean passiveChecks,
            Optional<TraefikVersion> version,
            Optional<URI> api,
            List<String> middlewares) {
        public static final Traefik DEFAULT = new Traefik(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of());

        public Traefik {
            middlewares = List.copyOf(middlewares);
        }
    }

    /**
     * The HTTP interface.
     *
     * @param listen where it listens
     * @param tokenFile the file with the bearer token that changing calls need; empty: those from loopback alone
     * @param readTokenFile the file with the token that reading needs as well; empty: it is free
     * @param agentCheck where HAProxys elsewhere are told of drains; empty: nowhere
     * @param tls what it shows, and whom it wants to see; empty: it speaks in the clear
     * @param hosts names that it is called by, beside addresses and the names of nodes
     * @param socket where this node's own commands reach it
     */
    public record Api(
            Endpoint listen,
            Optional<Path> tokenFile,
            Optional<Path> readTokenFile,
            Optional<Endpoint> agentCheck,
            Optional<ApiTls> tls,
            List<String> hosts,
            CommandSocket socket) {
        public static final Api DEFAULT = new Api(
                new Endpoint("127.0.0.1", 9180),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new CommandSocket.InStateDirectory());

        public Api {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * TLS of the HTTP interface.
     *
     * @param own the certificate that it shows
     * @param clientCa the authorities of those who may call; empty: callers show no certificate
     */
    public record ApiTls(CheckTls.Credentials own, Optional<Path> clientCa) {}

    /**
     * The other sidecars.
     *
     * @param list who they are; empty: the other {@code nodes:} of the registry at port 9180
     * @param interval from one question to the next; 500 ms to 1 min
     * @param tokenFile the file with the bearer token that all sidecars share; empty: none is asked for
     * @param caFile the certificates that those reached by https are verified against; empty: the system's
     * @param credentials the certificate that is shown to them; empty: none, or that of the HTTP interface
     * @param store the engine that carries the exchange; empty: they ask each other
     * @param observers with an engine: how many nodes check each backend at its interval; 1 to 100
     */
    public record Peers(
            List<Peer> list,
            Duration interval,
            Optional<Path> tokenFile,
            Optional<Path> caFile,
            Optional<CheckTls.Credentials> credentials,
            Optional<PeerStore> store,
            int observers) {
        public static final Peers DEFAULT = new Peers(
                List.of(),
                Duration.ofSeconds(2),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                3);

        public Peers {
            list = List.copyOf(list);
        }

        /** The same, with that certificate to show. */
        public Peers showing(Optional<CheckTls.Credentials> own) {
            return new Peers(list, interval, tokenFile, caFile, own, store, observers);
        }
    }

    /**
     * A collector that speaks OTLP over HTTP.
     *
     * @param endpoint its base URL; empty: nothing is sent
     * @param signals what is sent
     * @param interval from one look at the metrics to the next; 1 s to 1 h
     * @param headersFile a file with one {@code Name: value} a line that it wants to see; empty: none
     */
    public record Otlp(Optional<URI> endpoint, Set<Signal> signals, Duration interval, Optional<Path> headersFile) {
        public static final Otlp NONE =
                new Otlp(Optional.empty(), EnumSet.allOf(Signal.class), Duration.ofSeconds(15), Optional.empty());

        public Otlp {
            signals = Set.copyOf(signals);
        }

        /** A kind of telemetry. */
        public enum Signal {
            METRICS,
            TRACES,
            LOGS
        }
    }

    /** Another node's sidecar. */
    public record Peer(NodeName node, URI url) {}

    /**
     * Where the event log goes beside standard output.
     *
     * @param file the file; empty: nowhere else
     * @param maxSize how large it may become, in bytes; 100,000 or more
     * @param keep how many earlier files are kept beside it; 0 to 100
     */
    public record Events(Optional<Path> file, long maxSize, int keep) {
        public static final Events DEFAULT = new Events(Optional.empty(), 10_000_000, 5);
    }
}
