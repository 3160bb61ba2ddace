package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.StatusRanges;
import org.jspecify.annotations.Nullable;

/**
 * What a template sees: the registry with every decision made. Names are those that templates write, {@code
 * {service.localFirst}}; docs/templates.md lists them. Texts are as the registry has them: a template quotes those that are
 * free text with {@code .haproxy} or {@code .yaml} (see {@link Quoting}).
 *
 * @param version of Outrider
 * @param registry the version of the registry
 * @param node this node's name
 * @param haproxy how the HAProxy beside us is reached and binds
 * @param traefik what the Traefik beside us calls its entry points
 * @param http the services of the {@code http} section, in the registry's order
 * @param tcp the services of the {@code tcp} section, in the registry's order
 * @param edgeRouters how Traefik sends requests on for names that labels gave to other nodes
 * @param hop what both proxies need for these names besides
 */
@RegisterForReflection(ignoreNested = false)
public record TemplateModel(
        String version,
        String registry,
        String node,
        Haproxy haproxy,
        Traefik traefik,
        List<Service> http,
        List<Service> tcp,
        List<EdgeRouter> edgeRouters,
        HopModel hop) {

    public TemplateModel {
        http = List.copyOf(http);
        tcp = List.copyOf(tcp);
        edgeRouters = List.copyOf(edgeRouters);
    }

    /** All services, {@code http} first. */
    public List<Service> services() {
        return Stream.concat(http.stream(), tcp.stream()).toList();
    }

    /** The distinct times of the services' caches, in seconds, ascending. */
    public List<Long> cacheTimes() {
        return http.stream()
                .map(Service::cache)
                .filter(Objects::nonNull)
                .map(Cache::seconds)
                .distinct()
                .sorted()
                .toList();
    }

    /** The http services with more than one server that is reached through its node's edge. */
    public List<Service> severalEdges() {
        return http.stream().filter(service -> service.edges().size() > 1).toList();
    }

    /** The frontend of the http services; HAProxy 3.3 and later want it named as no backend is. */
    public String httpFrontend() {
        boolean taken = http.stream().anyMatch(service -> service.name().equals("outrider"));
        return taken ? "outrider:http" : "outrider:edge";
    }

    /** The http services whose https servers are verified in a way of their own. */
    public List<Service> ownTls() {
        return http.stream().filter(Service::hasOwnTls).toList();
    }

    /** Of the sites of all services together. */
    public AllSites sites() {
        return new AllSites(http, tcp);
    }

    /** A model with what was found on this machine and in the file before. */
    public static TemplateModel complete(TemplateModel model, Ipv6 ipv6, Kept kept) {
        Haproxy haproxy = model.haproxy;
        Haproxy found = new Haproxy(
                haproxy.global,
                haproxy.socket,
                haproxy.masterSocket,
                haproxy.httpBind,
                haproxy.httpsBind,
                haproxy.certificate,
                haproxy.tcpBind,
                haproxy.log,
                ipv6,
                kept,
                haproxy.proxies);
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                found,
                model.traefik,
                model.http,
                model.tcp,
                model.edgeRouters,
                model.hop);
    }

    /** That model without the ports of some tcp services: by their names, why each is not bound. */
    public static TemplateModel notBinding(TemplateModel model, Map<String, String> reasons) {
        List<Service> some = model.tcp.stream()
                .map(service -> Optional.ofNullable(reasons.get(service.name()))
                        .map(service::notBound)
                        .orElse(service))
                .toList();
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                model.haproxy,
                model.traefik,
                model.http,
                some,
                model.edgeRouters,
                model.hop);
    }

    /** That model without the listener of the PROXY hop. */
    public static TemplateModel withoutHop(TemplateModel model) {
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                model.haproxy,
                model.traefik,
                model.http,
                model.tcp,
                model.edgeRouters,
                HopModel.NONE);
    }

    /**
     * The same without anything that HAProxy takes over its runtime socket: states, weights, addresses, and the servers
     * that can be added at run time. While a file rendered from it stays the same, no reload is needed.
     */
    TemplateModel structure() {
        return new TemplateModel(
                version,
                "",
                node,
                haproxy,
                traefik,
                http.stream().map(Service::structure).toList(),
                tcp.stream().map(Service::structure).toList(),
                List.of(),
                hop.structure());
    }

    /**
     * The HAProxy beside us. Texts are empty when not configured.
     *
     * @param global whether this file shall have the {@code global} section: of several files for HAProxy the first
     * @param socket the runtime API as {@code stats socket} takes it: a path, or {@code ipv4@address:port}
     * @param masterSocket the master's, for the comment on how to start it: {@code haproxy -W -S …}
     * @param httpBind the bind of plain HTTP, such as {@code :80}
     * @param httpsBind the bind of HTTPS
     * @param certificate the certificate of HTTPS: a file or a directory; without it there is no HTTPS
     * @param tcpBind the address to bind tcp services on, {@code *} for all of IPv4; empty: all addresses
     * @param log where the access log goes, as {@code log} takes it: {@code stdout format raw}, {@code /dev/log}
     * @param ipv6 where IPv6 is bound besides IPv4
     * @param kept what lives on of the user's own configuration
     * @param proxies who comes to the http services with the PROXY protocol
     */
    public record Haproxy(
            boolean global,
            String socket,
            String masterSocket,
            String httpBind,
            String httpsBind,
            String certificate,
            String tcpBind,
            String log,
            Ipv6 ipv6,
            Kept kept,
            List<String> proxies) {
        // Nobody's by IANA, and below those that Linux gives to clients.
        private static final int OWN_PORT = 21_879;

        /** What plain HTTP binds, one {@code bind} each. */
        public List<String> httpBinds() {
            return ipv6.binds(httpBind);
        }

        /** What HTTPS binds, one {@code bind} each. */
        public List<String> httpsBinds() {
            return ipv6.binds(httpsBind);
        }

        /** What a tcp service of that port binds, one {@code bind} each. */
        public List<String> tcpBinds(int port) {
            return ipv6.binds(tcpBind + ":" + port);
        }

        /**
         * Where HAProxy listens for itself: an address of loopback that each HAProxy of a machine has for itself. Not an
         * abstract socket (abns@), with which 2.6 crashes when it is replaced by {@code -sf}.
         */
        public String ownBind() {
            return loopback(Objects.hash(socket, masterSocket, httpBind, httpsBind));
        }

        /** The same, where it ends the TLS of that service. */
        public String tlsBind(String service) {
            return loopback(
                    HexFormat.fromHexDigits(FileContent.of(ownBind() + service).fingerprint(), 0, 8));
        }

        private static String loopback(int hash) {
            return "127.%d.%d.%d:%d".formatted(hash >>> 24, hash >>> 16 & 0xff, 1 + Math.floorMod(hash, 254), OWN_PORT);
        }

        /** Whether the proxies write an access log. */
        public boolean logs() {
            return !log.isEmpty() || kept.logs();
        }

        /** What stands behind the host in a URL of HTTPS: {@code :8443}; empty for the usual port. */
        public String httpsPort() {
            String port = httpsBind.substring(httpsBind.lastIndexOf(':'));
            return port.equals(":443") ? "" : port;
        }
    }

    /**
     * Where a port that is bound without an address takes IPv6, too.
     *
     * @param present whether this machine has IPv6
     * @param taken ports on which another program listens for IPv6
     */
    public record Ipv6(boolean present, Set<Integer> taken) {
        static final Ipv6 NONE = new Ipv6(false, Set.of());

        public Ipv6 {
            taken = Collections.unmodifiableSet(new TreeSet<>(taken));
        }

        // Two sockets, so that it works whatever net.ipv6.bindv6only is, and IPv4 clients keep their plain addresses.
        private List<String> binds(String bind) {
            boolean both = present && bind.startsWith(":") && !taken.contains(Integer.parseInt(bind.substring(1)));
            return both ? List.of(bind, "[::]" + bind + " v6only") : List.of(bind);
        }
    }

    /**
     * What lives on of the configuration that the user had before, or wrote into our file's part for it.
     *
     * @param settings whole sections that stand before ours: {@code global}, {@code resolvers} and the like
     * @param defaults his {@code defaults}, for his files that are read after ours
     * @param socket whether they define the runtime socket, so that we need not
     * @param logs whether his proxies write an access log
     */
    public record Kept(String settings, String defaults, boolean socket, boolean logs) {
        public static final Kept NOTHING = new Kept("", "", false, false);
    }

    /**
     * The Traefik beside us. Texts are empty when not configured.
     *
     * @param httpEntryPoint the entry point of plain HTTP
     * @param httpsEntryPoint the entry point of HTTPS
     * @param certResolver the certificate resolver
     * @param passiveChecks whether it knows passiveHealthCheck, and is to use it
     * @param strategies whether it knows the {@code strategy} of a load balancer
     * @param version its release, such as {@code 3.6.23}
     * @param catchAll whether hosts that nobody serves are ours to answer for
     * @param newRules whether it is known to read rules as Traefik 3 does, without being told
     * @param byAddress whether it is to connect where the checks did, and not to look names up for itself
     */
    public record Traefik(
            String httpEntryPoint,
            String httpsEntryPoint,
            String certResolver,
            boolean passiveChecks,
            boolean strategies,
            String version,
            boolean catchAll,
            boolean newRules,
            boolean byAddress) {}

    /**
     * A service.
     *
     * @param name its name, and the name of its backend in HAProxy
     * @param aliases further host names
     * @param hosts its host names in lower case, without patterns ({@code http} only)
     * @param port the port to bind ({@code tcp} only, else 0)
     * @param balance {@code roundrobin} or {@code leastconn}
     * @param cache what may be cached; null: nothing
     * @param directHost the host name under which this node answers for its own backends alone, {@code
     *     bolabaden.node1.bolabaden.org}; empty: no local backend, or the name belongs to another service
     * @param primary whether it has one primary at the most, which alone is ready
     * @param localFirst whether a backend runs on this node: it serves while healthy, peers are the fallback; never of one
     *     with a primary
     * @param check how its backends are checked
     * @param tls how certificates of {@code https} backends are verified
     * @param servers all of them, in the registry's order
     * @param first the pool that shall be asked now: the local one while one of it may serve, else the peers; of one with
     *     a primary, the primary
     * @param second the other pool; null: there is none
     * @param notBound why HAProxy does not bind the port on this node ({@code tcp} only); empty: it does
     * @param routers how its routers stand in Traefik, beside those that others gave it
     * @param site what the edge does for it
     */
    public record Service(
            String name,
            List<String> aliases,
            List<String> hosts,
            int port,
            String balance,
            @Nullable Cache cache,
            String directHost,
            boolean primary,
            boolean localFirst,
            Check check,
            Tls tls,
            List<Server> servers,
            Pool first,
            @Nullable Pool second,
            String notBound,
            Routers routers,
            SiteModel site) {
        // A visitor waits that long before another server is tried in place of one that is silent.
        private static final long USUAL_CONNECT_MILLIS = 500;
        private static final long LONGEST_CONNECT_MILLIS = 3_000;

        public Service {
            aliases = List.copyOf(aliases);
            hosts = List.copyOf(hosts);
            servers = List.copyOf(servers);
        }

        /** The pools that there are, the one to ask first in front. */
        public List<Pool> pools() {
            return second == null ? List.of(first) : List.of(first, second);
        }

        /**
         * The pool to turn to when a proxy with checks of its own has given up on all pools: the last one of which one server
         * may serve by our verdict, and all that are held, since one that answers now and then is better than none. Null when
         * none may serve, or when our check is not one that Traefik makes itself: then the verdict alone decides, and nobody
         * else gives up.
         */
        public @Nullable Pool lastResort() {
            if (!check.suitsTraefik()) {
                return null;
            }
            return second != null && second.up() ? second.and(held()) : first.up() ? first.and(held()) : null;
        }

        private List<Server> held() {
            return servers.stream().filter(Server::held).toList();
        }

        /** Whether somebody answers who is not in the first pool, so that it is worth while to give up on that one early. */
        public boolean spare() {
            return (second != null && second.up())
                    || !held().isEmpty()
                    || (first.name().equals(Pool.ALL)
                            && first.up()
                            && first.servers().size() > 1);
        }

        /** Whether there is more than one place to ask, one after the other. */
        public boolean chained() {
            return second != null || lastResort() != null;
        }

        /** The servers that are reached at host and port. */
        public List<Server> direct() {
            return servers.stream().filter(server -> server.url().isEmpty()).toList();
        }

        /** The servers that are reached by a URL, through their node's own edge. */
        public List<Server> edges() {
            return servers.stream().filter(server -> !server.url().isEmpty()).toList();
        }

        /** The backend with the servers that are reached through their nodes' edges. */
        public String edgeBackend() {
            return direct().isEmpty() ? name : name + ":edge";
        }

        /** The backend to use for them; with more than one of them it chooses which. */
        public String edgeEntry() {
            return edges().size() > 1 ? name + ":edges" : edgeBackend();
        }

        /** The servers on this node. */
        public List<Server> locals() {
            return servers.stream().filter(Server::local).toList();
        }

        /** Whether a check may take longer than HAProxy waits for a connection otherwise. */
        public boolean slowToConnect() {
            return connectMillis() > USUAL_CONNECT_MILLIS;
        }

        /** How long HAProxy waits for a connection, TLS included: as long as the check does, within reason. */
        public long connectMillis() {
            return Math.clamp(check.timeoutMillis(), USUAL_CONNECT_MILLIS, LONGEST_CONNECT_MILLIS);
        }

        /** The name that all https servers are asked for by TLS; empty: each by the host of its own URL. */
        public String tlsName() {
            return servers.stream()
                    .filter(Server::tls)
                    .filter(server -> server.url().isEmpty()
                            ? !server.serverName().equals(server.host())
                            : !(server.url() + ":").startsWith("https://" + server.serverName() + ":"))
                    .map(Server::serverName)
                    .findFirst()
                    .orElse("");
        }

        /** Whether https servers are verified by other authorities than the system's, or by another name than their URL's, or its site asks for a transport. */
        public boolean hasOwnTls() {
            return !site.traefik().transport().isEmpty()
                    || (servers.stream().anyMatch(Server::tls)
                            && !(tls.ca().isEmpty() && tlsName().isEmpty()));
        }

        /** Where Traefik asks that server; by its address, or by the name that the registry has. */
        public String url(Server server, boolean byAddress) {
            String url = server.url().isEmpty()
                    ? (server.tls() ? "https://" : "http://") + (byAddress ? server.target() : server.endpoint())
                    : server.url();
            return site.http2() ? url.replaceFirst("^http:", "h2c:") : url;
        }

        /** What the cookie says of that server: the same as Traefik makes of its URL, so that it holds at nodes with either edge. */
        public String cookieOf(Server server) {
            return FileContent.of(url(server, false)).fingerprint().substring(0, 16);
        }

        /** The same, whose port is not bound, for that reason. */
        Service notBound(String why) {
            return with(servers, first, second, why);
        }

        Service structure() {
            // Those behind an edge may need a backend of their own, for their Host header.
            List<Server> fixed = new ArrayList<>(servers.stream()
                    .filter(server -> !server.url().isEmpty() || server.tls() || site.hasFixedServers())
                    .map(Server::structure)
                    .toList());
            if (!fixed.isEmpty() && !direct().isEmpty()) {
                // Which one does not matter, that there is one does: for the names of their backends.
                fixed.add(Server.ANY);
            }
            return with(fixed, new Pool("", true, List.of()), null, notBound);
        }

        /** For HAProxy, which knows nothing of routers. */
        private Service with(List<Server> some, Pool one, @Nullable Pool other, String why) {
            return new Service(
                    name,
                    aliases,
                    hosts,
                    port,
                    balance,
                    cache,
                    directHost,
                    primary,
                    localFirst,
                    check,
                    tls,
                    some,
                    one,
                    other,
                    why,
                    Routers.alone(hosts),
                    site);
        }
    }

    /**
     * How a service's routers stand in Traefik, beside those that it has from elsewhere.
     *
     * @param open whether it has any at its own names
     * @param direct whether there is one at {@code directHost}
     * @param cached whether what is static may be marked for caches
     * @param priority of its routers; 0: what Traefik makes of their rules
     * @param rule which requests are its own
     * @param middlewares what each request passes first
     * @param own its routers one by one, if it has a site
     */
    public record Routers(
            boolean open,
            boolean direct,
            boolean cached,
            int priority,
            String rule,
            List<String> middlewares,
            List<ServiceRouter> own) {
        public Routers {
            middlewares = List.copyOf(middlewares);
        }

        static Routers alone(List<String> hosts) {
            return new Routers(true, true, true, 0, TraefikRouters.OfService.ALONE.rule(hosts), List.of(), List.of());
        }
    }

    /**
     * Some of a service's servers.
     *
     * @param name {@code local}, {@code peers}, {@code primary}, or {@code all} where visitors stay with their server
     * @param up whether one of them may serve
     * @param servers those that may serve; when none may, all that have a share by the registry; when none has, all of them,
     *     so that no pool is ever empty. But a primary's has the primary alone, and nobody while there is none
     */
    public record Pool(String name, boolean up, List<Server> servers) {
        static final String ALL = "all";
        // Traefik knows no server that is only for those who have its cookie.
        private static final int LOCAL_FIRST = 100_000;

        public Pool {
            servers = List.copyOf(servers);
        }

        /** Those that are reached at host and port. */
        public List<Server> direct() {
            return servers.stream().filter(server -> server.url().isEmpty()).toList();
        }

        /** Those that are reached by a URL, through their node's own edge. */
        public List<Server> edges() {
            return servers.stream().filter(server -> !server.url().isEmpty()).toList();
        }

        Pool and(List<Server> others) {
            return new Pool(
                    name, up, Stream.concat(servers.stream(), others.stream()).toList());
        }

        /** The share of one of them: by the plan, or by the registry while it may not serve. */
        public int share(Server server) {
            int share = server.weight() > 0 ? server.weight() : server.fullWeight();
            return name.equals(ALL) && server.local() && server.up() ? share * LOCAL_FIRST : share;
        }

        /** The share of some of them together. */
        public int total(List<Server> some) {
            return some.stream().mapToInt(this::share).sum();
        }
    }

    /**
     * One server.
     *
     * @param name its stable name, {@code host:port}
     * @param host where to connect to by the registry: the address of its node where one is given, else its own host
     * @param address where to connect to now: an IP address, or the host while none is known
     * @param resolved whether the address is an IP address
     * @param ipv6 whether the address is an IPv6 address, which some places want in brackets
     * @param port 1 to 65535
     * @param node the node it runs on
     * @param local whether that is this node
     * @param backup whether it stands by while local ones serve
     * @param up whether it may serve now: healthy, and neither drained nor in maintenance
     * @param held whether it may not because it comes and goes, though its checks pass
     * @param state {@code ready}, {@code drain} or {@code maint}
     * @param weight its share now, 0 to 256
     * @param fullWeight its share by the registry, 0 to 256
     * @param url its URL, when it is reached through its node's edge; else empty
     * @param tls whether it is reached by TLS
     * @param serverName the name to ask for and to verify by TLS; empty: no TLS
     * @param reason why it is in this state, one line of text
     */
    public record Server(
            String name,
            String host,
            String address,
            boolean resolved,
            boolean ipv6,
            int port,
            String node,
            boolean local,
            boolean backup,
            boolean up,
            boolean held,
            String state,
            int weight,
            int fullWeight,
            String url,
            boolean tls,
            String serverName,
            String reason) {
        /**
         * Whether HAProxy can compare the name that is asked for by TLS with a certificate: it takes no notice of the
         * addresses in one.
         */
        public boolean verifiedByName() {
            return !HostName.isAddress(serverName);
        }

        private static final Server ANY = new Server(
                "any:1", "any", "any", false, false, 1, "any", false, false, true, false, "ready", 1, 1, "", false, "",
                "");

        /** What it is asked for over HTTP through its node's edge: as a browser does, without the usual port. */
        public String hostHeader() {
            return name.replaceFirst(":443$", "").replaceFirst(":80$", "");
        }

        /** The address with its port, an IPv6 address in brackets. */
        public String target() {
            return (ipv6 ? "[" + address + "]" : address) + ":" + port;
        }

        /** The host by the registry with its port, an IPv6 address in brackets. */
        public String endpoint() {
            return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
        }

        Server structure() {
            return new Server(
                    name,
                    host,
                    host,
                    false,
                    false,
                    port,
                    node,
                    local,
                    backup,
                    true,
                    false,
                    "ready",
                    fullWeight,
                    fullWeight,
                    url,
                    tls,
                    serverName,
                    "");
        }
    }

    /**
     * What may be cached.
     *
     * @param scope {@code static} or {@code all}
     * @param seconds for how long
     */
    public record Cache(String scope, long seconds) {}

    /**
     * How backends are checked.
     *
     * @param type {@code http} or {@code tcp}; what follows is empty for the latter
     * @param method the HTTP method
     * @param path the request target: free text, quote it
     * @param host the {@code Host} header
     * @param status the status codes that pass, as written: {@code 200-399,404}
     * @param body text that the body must contain: free text, quote it
     * @param usual whether more status codes pass than 200 to 399, but nobody is known to answer with one of those
     * @param intervalMillis from the start of one check to the start of the next
     * @param timeoutMillis for the whole check
     */
    public record Check(
            String type,
            String method,
            String path,
            String host,
            String status,
            String body,
            boolean usual,
            long intervalMillis,
            long timeoutMillis) {

        /**
         * Whether Traefik can make this check itself and comes to our verdict: over HTTP, with a path that it does not
         * take for something else, and with status codes that it can tell apart.
         */
        public boolean suitsTraefik() {
            return type.equals("http") && isKeptByUrls(path) && (!onlyStatus().isEmpty() || usual || areUsual(status));
        }

        /** The one status code that passes; empty: several do. */
        public String onlyStatus() {
            return status.length() == 3 ? status : "";
        }

        // Traefik resolves the path like a link: //host is another host, dots go up, and what no URL has is encoded.
        private static boolean isKeptByUrls(String path) {
            try {
                URI at = URI.create("http://h");
                return path.indexOf('#') < 0
                        && at.resolve(path).normalize().toString().equals(at + path);
            } catch (IllegalArgumentException noUrl) {
                return false;
            }
        }

        // Without a code of its own Traefik takes these for healthy.
        private static boolean areUsual(String status) {
            return StatusRanges.parse(status).ranges().stream()
                    .allMatch(range -> range.from() >= 200 && range.to() <= 399);
        }
    }

    /**
     * How certificates are verified; they always are.
     *
     * @param ca a PEM file; empty: the system's authorities
     */
    public record Tls(String ca) {}
}
