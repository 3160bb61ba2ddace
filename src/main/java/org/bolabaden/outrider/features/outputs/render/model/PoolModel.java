package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A pool of a service's servers.
 *
 * @param name {@code local}, {@code peers}, {@code primary}, {@code shared} if no local server is preferred, or
 *     {@code all} if clients stay with their server
 * @param up whether one of its servers may serve
 * @param servers the servers that may serve. If none may, all that have a weight in the registry, and if none has, all
 *     servers, so that the pool is never empty. Only the pool {@code primary} is empty while there is no primary
 * @param apart whether each server gets a service of its own in Traefik, so that its requests are counted separately
 * @param byLoad whether the server with the fewest open requests gets the next one, because the local one is busy
 */
@RegisterForReflection
public record PoolModel(String name, boolean up, List<ServerModel> servers, boolean apart, boolean byLoad)
        implements DocumentedTemplateType {
    static final String ALL = "all";
    static final String SHARED = "shared";
    // With sticky sessions, a local server's weight is multiplied by this, so that it gets nearly all new clients. The
    // other servers cannot be mere backups: Traefik would not send them the clients that have their cookie.
    private static final int LOCAL_FIRST = 100_000;

    public PoolModel {
        servers = List.copyOf(servers);
    }

    public PoolModel(String name, boolean up, List<ServerModel> servers) {
        this(name, up, servers, false, false);
    }

    PoolModel countedApart() {
        return new PoolModel(name, up, servers, servers.size() > 1, byLoad);
    }

    PoolModel spreadByLoad() {
        return new PoolModel(name, up, servers, apart, name.equals(SHARED));
    }

    /** Divides the given servers into Traefik's load balancers. */
    public List<List<ServerModel>> balancers(List<ServerModel> some) {
        return apart ? some.stream().map(List::of).toList() : List.of(some);
    }

    /** The pool's servers that are reached at host and port. */
    public List<ServerModel> direct() {
        return servers.stream().filter(server -> server.url().isEmpty()).toList();
    }

    /** The pool's servers that are reached by a URL, through their node's own edge. */
    public List<ServerModel> edges() {
        return servers.stream().filter(server -> !server.url().isEmpty()).toList();
    }

    PoolModel and(List<ServerModel> others) {
        return new PoolModel(
                name, up, Stream.concat(servers.stream(), others.stream()).toList());
    }

    /** A server's weight in this pool: from the plan, or from the registry while the server may not serve. */
    public int share(ServerModel server) {
        int share = server.weight() > 0 ? server.weight() : server.fullWeight();
        return name.equals(ALL) && server.local() && server.up() ? share * LOCAL_FIRST : share;
    }

    /** The sum of the given servers' weights in this pool. */
    public int total(List<ServerModel> some) {
        return some.stream().mapToInt(this::share).sum();
    }
}
