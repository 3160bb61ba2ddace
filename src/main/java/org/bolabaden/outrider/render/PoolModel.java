package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Some of a service's servers.
 *
 * @param name {@code local}, {@code peers}, {@code primary}, or {@code all} where visitors stay with their server
 * @param up whether one of them may serve
 * @param servers those that may serve; when none may, all that have a share by the registry; when none has, all of them,
 *     so that no pool is ever empty. But a primary's has the primary alone, and nobody while there is none
 * @param apart whether each server shall have a service of its own in Traefik, so that its requests are counted apart
 */
@RegisterForReflection
public record PoolModel(String name, boolean up, List<ServerModel> servers, boolean apart) implements ModelPart {
    static final String ALL = "all";
    // Traefik knows no server that is only for those who have its cookie.
    private static final int LOCAL_FIRST = 100_000;

    public PoolModel {
        servers = List.copyOf(servers);
    }

    public PoolModel(String name, boolean up, List<ServerModel> servers) {
        this(name, up, servers, false);
    }

    PoolModel countedApart() {
        return new PoolModel(name, up, servers, servers.size() > 1);
    }

    /** Some of the servers, divided into Traefik's load balancers. */
    public List<List<ServerModel>> balancers(List<ServerModel> some) {
        return apart ? some.stream().map(List::of).toList() : List.of(some);
    }

    /** Those that are reached at host and port. */
    public List<ServerModel> direct() {
        return servers.stream().filter(server -> server.url().isEmpty()).toList();
    }

    /** Those that are reached by a URL, through their node's own edge. */
    public List<ServerModel> edges() {
        return servers.stream().filter(server -> !server.url().isEmpty()).toList();
    }

    PoolModel and(List<ServerModel> others) {
        return new PoolModel(
                name, up, Stream.concat(servers.stream(), others.stream()).toList());
    }

    /** The share of one of them: by the plan, or by the registry while it may not serve. */
    public int share(ServerModel server) {
        int share = server.weight() > 0 ? server.weight() : server.fullWeight();
        return name.equals(ALL) && server.local() && server.up() ? share * LOCAL_FIRST : share;
    }

    /** The share of some of them together. */
    public int total(List<ServerModel> some) {
        return some.stream().mapToInt(this::share).sum();
    }
}
