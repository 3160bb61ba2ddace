package org.bolabaden.outrider.core.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * This node's settings: watcher.yaml, overridden by the environment, with all defaults filled in.
 *
 * @param node this node's name; the default is the machine's host name
 * @param nodeIsWritten whether the name was configured and is not the default
 * @param source the registry file
 * @param templates the proxy configurations to render
 * @param healthChecks the thresholds and defaults of all checks
 * @param haproxy the local HAProxy; without a socket there is none
 * @param traefik the local Traefik's entry points, certificate resolver and metrics
 * @param api where the HTTP interface listens
 * @param peers the other sidecars
 * @param otlp the collector that also gets metrics, traces and logs
 * @param events where the event log goes in addition to standard output
 * @param receivers the receivers of notifications
 * @param dns this node's public DNS records; empty if it keeps none
 * @param stateDir the directory for state that must survive a restart
 * @param registryMay what the registry may do on this node besides naming services; empty if neither configured nor
 *     distributed
 * @param discovery how the local Traefik's routes are shared with other nodes; empty if discovery is off
 * @param statusPage the public status page; empty if there is none
 * @param certificates where the fleet's certificates come from; empty if this node does not share certificates
 * @param heartbeat the outside monitor that this node calls; empty if there is none
 * @param declaredPublic whether the owner calls this node public; empty if he has not said it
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
        List<NotificationReceiver> receivers,
        Optional<DnsSettings> dns,
        Path stateDir,
        Optional<RegistryRights> registryMay,
        Optional<DiscoverySettings> discovery,
        Optional<StatusPageSettings> statusPage,
        Optional<CertificateSettings> certificates,
        Optional<HeartbeatSettings> heartbeat,
        Optional<Boolean> declaredPublic) {
    public static final Path USUAL_STATE_DIR = Path.of("/var/lib/outrider");

    public NodeSettings {
        receivers = List.copyOf(receivers);
        templates = List.copyOf(templates);
    }

    /** Returns what the registry may do on this node besides naming services. The default is everything. */
    public RegistryRights rights() {
        return registryMay.orElse(RegistryRights.EVERYTHING);
    }

    /** Returns true if the other nodes are expected to run Outrider. A lone one may list machines that run none. */
    public boolean isOfAFleet() {
        return peers.tokenFile().isPresent() || discovery.isPresent();
    }

    /** Returns the UNIX socket over which commands reach the sidecar, or empty if they use only {@code api.listen}. */
    public Optional<Path> commandSocket() {
        return api.socket().path(stateDir);
    }

    /**
     * Returns the client certificate that this node presents to other sidecars, and that commands present to this
     * sidecar.
     */
    public Optional<HealthCheckTlsSettings.Credentials> clientCredentials() {
        return peers.credentials().or(() -> api.tls().map(ApiTls::own));
    }

    /** Returns the files with the CAs that the operator has named for the certificates of sites. */
    public List<Path> caFilesOfSites() {
        return Stream.of(
                        healthChecks.frontDoor().flatMap(FrontDoorSettings::caFile),
                        discovery.flatMap(DiscoverySettings::caFile),
                        certificates.flatMap(CertificateSettings::caFile))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * One file to render.
     *
     * @param input a template file, or {@code builtin:…}
     * @param output the file to write
     * @param validate a command that validates the new file, run without a shell; empty: none
     * @param reload a command that makes the proxy read the file, run without a shell; empty: none
     * @param kind the {@code builtin:…} that this template is, or is a copy of; for any other template its input
     */
    public record Template(String input, Path output, List<String> validate, List<String> reload, String kind) {
        /** What a built-in template's name begins with. */
        public static final String BUILTIN = "builtin:";

        /** The names of the built-in templates, without {@link #BUILTIN}. */
        public static final List<String> BUILTINS = List.of("traefik-http", "haproxy-tcp", "haproxy-http");

        public Template {
            validate = List.copyOf(validate);
            reload = List.copyOf(reload);
        }

        public boolean isBuiltinOrCopy() {
            return kind.startsWith(BUILTIN);
        }

        /** Returns true if the template's text is part of Outrider, so that no user can have edited it. */
        public boolean isBuiltin() {
            return input.startsWith(BUILTIN);
        }

        /** Returns the directory in that {@code state_dir} which holds earlier versions of the outputs. */
        public static Path historyIn(Path stateDir) {
            return stateDir.resolve("outputs");
        }
    }

    /**
     * Thresholds, and the defaults of every check.
     *
     * @param schedule what a check uses when the registry does not say
     * @param consecutiveFailures failed checks in a row that take a backend out (HAProxy's {@code fall}); 1 to 100
     * @param recovery passed checks in a row that bring it back (HAProxy's {@code rise}); 1 to 100
     * @param fastInterval the time between the starts of checks while a backend is undecided; never more than the
     *     interval
     * @param jitter each regular interval is shortened by up to this share of itself; 0 to 0.5
     * @param maxConcurrent checks in flight at once; a check beyond it is late, not failed; 1 to 65536
     * @param passive whether a sign of a fault in HAProxy's own counters triggers a check of the backend at once
     * @param damping how one backend is judged beyond rise and fall
     * @param pool what a pool does beyond up and down
     * @param frontDoor how this node checks its own proxy; empty if it does not
     */
    public record HealthChecks(
            HealthCheckDefinition.Schedule schedule,
            int consecutiveFailures,
            int recovery,
            Duration fastInterval,
            double jitter,
            int maxConcurrent,
            boolean passive,
            HealthCheckDampingSettings damping,
            LoadBalancingSettings pool,
            Optional<FrontDoorSettings> frontDoor) {
        public static final HealthChecks DEFAULT = new HealthChecks(
                new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofMillis(500)),
                3,
                2,
                Duration.ofMillis(250),
                0.2,
                1024,
                true,
                HealthCheckDampingSettings.DEFAULT,
                LoadBalancingSettings.DEFAULT,
                Optional.of(FrontDoorSettings.DEFAULT));

        /**
         * Returns the interval of the quick checks of a backend that is suspected to be down. It is so short that
         * enough checks to take the backend out begin within one {@code fastInterval}.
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

        private static void requireRange(String key, int value, int min, int max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(key + " out of range: " + value + " (" + min + " to " + max + ")");
            }
        }
    }

    /**
     * The settings for the local HAProxy.
     *
     * @param socket its runtime API, as a path or {@code host:port}; empty if no HAProxy is driven
     * @param masterSocket its master process's runtime API, in the same form
     * @param httpBind the bind address of {@code builtin:haproxy-http}
     * @param httpsBind that template's bind address for TLS
     * @param certificate that template's certificate file
     * @param tcpBind the addresses on which {@code builtin:haproxy-tcp} binds each service's port
     * @param program the HAProxy executable that validates files; empty for the one on the path or in {@code /usr/sbin}
     * @param log where the access log goes: {@code stdout}, a UNIX socket or {@code host:port}; empty for no log
     * @param config the file or directory that HAProxy is started with ({@code -f}); if empty, it is detected where
     *     possible
     * @param proxies the CIDR ranges whose connections to http services begin with a PROXY protocol header
     * @param trustedProxies the CIDR ranges whose X-Forwarded-For and X-Real-Ip are passed on; empty if the key is not set
     * @param followed whether its backends become services
     * @param observed whether Outrider only says what it would change
     */
    public record Haproxy(
            Optional<String> socket,
            Optional<String> masterSocket,
            String httpBind,
            String httpsBind,
            Optional<Path> certificate,
            TcpBindAddresses tcpBind,
            Optional<Path> program,
            Optional<String> log,
            Optional<Path> config,
            List<String> proxies,
            Optional<List<String>> trustedProxies,
            boolean followed,
            boolean observed) {
        public static final Haproxy NONE = new Haproxy(
                Optional.empty(),
                Optional.empty(),
                ":80",
                ":443",
                Optional.empty(),
                TcpBindAddresses.ALL,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                false,
                false);

        /** Returns these settings without {@code tcpBind}, whose change needs no restart. */
        public Haproxy withoutTcpBind() {
            return new Haproxy(
                    socket,
                    masterSocket,
                    httpBind,
                    httpsBind,
                    certificate,
                    TcpBindAddresses.ALL,
                    program,
                    log,
                    config,
                    proxies,
                    trustedProxies,
                    followed,
                    observed);
        }
    }

    /**
     * The settings for the local Traefik, used by {@code builtin:traefik-http} and for its metrics.
     *
     * @param httpEntryPoint the entry point for plain HTTP; if empty, routers name none and listen on all default entry
     *     points
     * @param httpsEntryPoint the entry point for HTTPS; empty if Traefik terminates no TLS for Outrider's routers
     * @param certificateResolver the certificate resolver; empty for the entry point's own, or Traefik's store
     * @param metrics the URL of Traefik's metrics; empty if they are not read
     * @param passiveChecks whether Traefik skips a pool whose server refuses connections, before a check has noticed
     * @param version Traefik's release; empty if not configured
     * @param api the URL of Traefik's API; if empty, it is looked for beside the metrics, if those are read
     * @param middlewares the middlewares that every request passes first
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
     * The settings of the HTTP interface.
     *
     * @param listen the address that it listens on
     * @param tokenFile the file with the bearer token that changes need; if empty, changes are accepted only from
     *     loopback
     * @param readTokenFile the file with the token that reading needs; if empty, reading needs none
     * @param agentCheck where remote HAProxy instances can ask for drains; empty for no listener
     * @param tls its certificate and the CA for clients; empty for plain HTTP
     * @param hosts the host names that it accepts in addition to addresses and node names
     * @param socket the UNIX socket for commands on this node
     */
    public record Api(
            Endpoint listen,
            Optional<Path> tokenFile,
            Optional<Path> readTokenFile,
            Optional<Endpoint> agentCheck,
            Optional<ApiTls> tls,
            List<String> hosts,
            CliSocketSetting socket) {
        public static final Api DEFAULT = new Api(
                new Endpoint("127.0.0.1", 9180),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new CliSocketSetting.InStateDirectory());

        public Api {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * The TLS settings of the HTTP interface.
     *
     * @param own the server certificate
     * @param clientCa the CAs of the client certificates that are accepted; empty if clients need no certificate
     */
    public record ApiTls(HealthCheckTlsSettings.Credentials own, Optional<Path> clientCa) {}

    /**
     * The settings for talking to the other sidecars.
     *
     * @param list the peers; if empty, the registry's other {@code nodes:} at port 9180
     * @param interval the time between polls; 500 ms to 1 min
     * @param tokenFile the file with the bearer token that all sidecars share; empty if none is required
     * @param caFile the CAs for peers that are reached by https; empty for the system's CAs
     * @param credentials the client certificate for peers; if empty, that of the HTTP interface, if it has one
     * @param store the Redis or etcd that carries the exchange; if empty, the sidecars poll each other
     * @param observers with a store, how many nodes check each backend at its full rate; 1 to 100
     */
    public record Peers(
            List<Peer> list,
            Duration interval,
            Optional<Path> tokenFile,
            Optional<Path> caFile,
            Optional<HealthCheckTlsSettings.Credentials> credentials,
            Optional<PeerStateStoreSettings> store,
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

        /** Returns these settings with the given client certificate. */
        public Peers showing(Optional<HealthCheckTlsSettings.Credentials> own) {
            return new Peers(list, interval, tokenFile, caFile, own, store, observers);
        }
    }

    /**
     * A collector that speaks OTLP over HTTP.
     *
     * @param endpoint its base URL; empty: nothing is sent
     * @param signals the signals to send
     * @param interval the time between exports of the metrics; 1 s to 1 h
     * @param headersFile a file with the headers that the collector requires, one {@code Name: value} per line; empty:
     *     none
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
     * Where the event log goes in addition to standard output.
     *
     * @param file the file; empty: nowhere else
     * @param maxSize how large the file may become, in bytes; 100,000 or more
     * @param keep how many rotated files are kept; 0 to 100
     */
    public record Events(Optional<Path> file, long maxSize, int keep) {
        public static final Events DEFAULT = new Events(Optional.empty(), 10_000_000, 5);
    }
}
