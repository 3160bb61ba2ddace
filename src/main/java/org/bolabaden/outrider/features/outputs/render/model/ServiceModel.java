package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.files.FileContent;
import org.jspecify.annotations.Nullable;

/**
 * A service, as templates see it.
 *
 * @param name its name, and the name of its backend in HAProxy
 * @param aliases further host names
 * @param hosts its host names in lower case, without patterns ({@code http} only)
 * @param port the port to bind ({@code tcp} only, else 0)
 * @param balance {@code roundrobin} or {@code leastconn}
 * @param cache what may be cached; null: nothing
 * @param directHost the host name under which this node answers for its own backends alone,
 *     {@code bolabaden.node1.bolabaden.org}; empty: no local backend, or the name belongs to another service
 * @param primary whether it has one primary at the most, which alone is ready
 * @param sentinel whether Sentinels name that primary
 * @param localFirst whether a backend runs on this node: it serves while healthy, peers are the fallback; never true
 *     for a service with a primary
 * @param check how its backends are checked
 * @param tls how certificates of {@code https} backends are verified
 * @param servers all its servers, in the registry's order
 * @param first the pool that shall be asked now: the local one while one of its servers may serve, else the peers; for
 *     a service with a primary, the primary
 * @param second the other pool; null: there is none
 * @param notBound why HAProxy does not bind the port on this node ({@code tcp} only); empty: it does
 * @param routers the settings of its routers in Traefik
 * @param site the access control, limits and other rules that the edge applies to it
 */
@RegisterForReflection
public record ServiceModel(
        String name,
        List<String> aliases,
        List<String> hosts,
        int port,
        String balance,
        @Nullable CacheModel cache,
        String directHost,
        boolean primary,
        boolean sentinel,
        boolean localFirst,
        CheckModel check,
        TlsModel tls,
        List<ServerModel> servers,
        PoolModel first,
        @Nullable PoolModel second,
        String notBound,
        RoutersModel routers,
        SiteModel site)
        implements DocumentedTemplateType {
    // A client waits this long for a silent server before HAProxy tries another.
    private static final long USUAL_CONNECT_MILLIS = 500;
    private static final long MAX_CONNECT_MILLIS = 3_000;
    private static final long MAX_WAIT_MILLIS = 10_000;

    public ServiceModel {
        aliases = List.copyOf(aliases);
        hosts = List.copyOf(hosts);
        servers = List.copyOf(servers);
    }

    /** The service's pools, in the order in which they are asked. */
    public List<PoolModel> pools() {
        return second == null ? List.of(first) : List.of(first, second);
    }

    /**
     * The pool that Traefik uses when its own checks have given up on all pools. It is the last pool with a server that
     * may serve by Outrider's verdict, plus all held servers, since a server that answers now and then is better than
     * none. Null when no server may serve, or when Traefik does not make the check itself: then Outrider's verdict
     * alone decides.
     */
    public @Nullable PoolModel lastResort() {
        if (!check.suitsTraefik()) {
            return null;
        }
        return second != null && second.up() && !shared() ? second.and(held()) : first.up() ? first.and(held()) : null;
    }

    /** No other copy is a last resort for a primary, or for a copy that has the turn. */
    private List<ServerModel> held() {
        return first.name().equals("primary") || (first.name().equals("local") && !localFirst)
                ? List.of()
                : servers.stream().filter(ServerModel::held).toList();
    }

    /**
     * Returns true if the service has another server to fall back on, so that the proxy may give up early on the one
     * that it tries first.
     */
    public boolean spare() {
        return (second != null && second.up())
                || !held().isEmpty()
                || ((first.name().equals(PoolModel.ALL) || shared())
                        && first.up()
                        && first.servers().size() > 1);
    }

    /** Whether its local servers share the clients with the others. */
    public boolean shared() {
        return first.name().equals(PoolModel.SHARED);
    }

    /** Whether the service has more than one pool to ask, one after the other. */
    public boolean chained() {
        return second != null || lastResort() != null;
    }

    /** The servers that are reached at host and port. */
    public List<ServerModel> direct() {
        return servers.stream().filter(server -> server.url().isEmpty()).toList();
    }

    /** The servers that are reached by a URL, through their node's own edge. */
    public List<ServerModel> edges() {
        return servers.stream().filter(server -> !server.url().isEmpty()).toList();
    }

    /** The name of HAProxy's backend for the servers that are reached through their nodes' edges. */
    public String edgeBackend() {
        return direct().isEmpty() ? name : name + ":edge";
    }

    /**
     * The name of the HAProxy backend to which requests for the edge servers go. With several such servers it is a
     * backend that chooses among them.
     */
    public String edgeEntry() {
        return edges().size() > 1 ? name + ":edges" : edgeBackend();
    }

    /** The servers on this node. */
    public List<ServerModel> locals() {
        return servers.stream().filter(ServerModel::local).toList();
    }

    /** Whether the service's check may take longer than HAProxy usually waits for a connection. */
    public boolean slowToConnect() {
        return connectMillis() > USUAL_CONNECT_MILLIS;
    }

    /** How long HAProxy waits for a connection, TLS included: the check's timeout, kept between 0.5 and 3 s. */
    public long connectMillis() {
        return Math.clamp(check.timeoutMillis(), USUAL_CONNECT_MILLIS, MAX_CONNECT_MILLIS);
    }

    /**
     * How long a connection waits for its primary before the next attempt. Outrider offers no primary that takes longer
     * for a round trip.
     */
    public long retryMillis() {
        return servers.stream().anyMatch(ServerModel::tls) ? USUAL_CONNECT_MILLIS : USUAL_CONNECT_MILLIS / 2;
    }

    /** How many such attempts a connection makes. */
    public long retries() {
        return MAX_WAIT_MILLIS / retryMillis();
    }

    /** The TLS server name for all of the service's https servers; empty if each uses the host of its own URL. */
    public String tlsName() {
        return servers.stream()
                .filter(ServerModel::tls)
                .filter(server -> server.url().isEmpty()
                        ? !server.serverName().equals(server.host())
                        : !(server.url() + ":").startsWith("https://" + server.serverName() + ":"))
                .map(ServerModel::serverName)
                .findFirst()
                .orElse("");
    }

    /**
     * Whether the service needs a transport of its own in Traefik: its https servers have their own CA or server name,
     * or its site asks for one.
     */
    public boolean hasOwnTls() {
        return !site.traefik().transport().isEmpty()
                || (servers.stream().anyMatch(ServerModel::tls)
                        && !(tls.ca().isEmpty() && tlsName().isEmpty()));
    }

    /** The URL at which Traefik reaches that server, by its address or by its name in the registry. */
    public String url(ServerModel server, boolean byAddress) {
        String url = server.url().isEmpty()
                ? (server.tls() ? "https://" : "http://") + (byAddress ? server.target() : server.endpoint())
                : server.url();
        return site.http2() ? url.replaceFirst("^http:", "h2c:") : url;
    }

    /**
     * The sticky cookie's value for that server. It equals the value that Traefik derives from the URL, so that the
     * cookie holds on nodes with either proxy.
     */
    public String cookieOf(ServerModel server) {
        return FileContent.of(url(server, false)).fingerprint().substring(0, 16);
    }

    /** Returns a copy of the service whose port is not bound, with the reason. */
    ServiceModel notBound(String why) {
        return with(servers, first, second, why);
    }

    ServiceModel structure() {
        // Keep the servers whose change needs a reload of HAProxy. A server behind another node's edge is among them,
        // since it may need a backend of its own for its Host header.
        List<ServerModel> fixed = new ArrayList<>(servers.stream()
                .filter(server -> !server.url().isEmpty() || server.tls() || site.hasFixedServers())
                .map(ServerModel::structure)
                .toList());
        if (!fixed.isEmpty() && !direct().isEmpty()) {
            // One placeholder stands for all servers that are reached at host and port. The names of HAProxy's backends
            // depend only on whether there is such a server.
            fixed.add(ServerModel.ANY);
        }
        // Only a reload turns a backup server into an ordinary one.
        return with(fixed, new PoolModel(shared() ? PoolModel.SHARED : "", true, List.of()), null, notBound);
    }

    /** Returns a copy with other servers and pools and with default routers, of which HAProxy knows nothing. */
    private ServiceModel with(List<ServerModel> some, PoolModel one, @Nullable PoolModel other, String why) {
        return new ServiceModel(
                name,
                aliases,
                hosts,
                port,
                balance,
                cache,
                directHost,
                primary,
                sentinel,
                localFirst,
                check,
                tls,
                some,
                one,
                other,
                why,
                RoutersModel.alone(hosts),
                site);
    }

    /** The rule of the router at {@link #directHost}. */
    public String directRule() {
        return "Host(`" + directHost + "`)";
    }
}
