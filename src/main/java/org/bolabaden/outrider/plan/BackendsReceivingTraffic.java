package org.bolabaden.outrider.plan;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.BackendId;

/**
 * Tells which backends really get new sessions from the proxies, which can differ from the plan. Everything that is
 * shown to operators is based on this.
 */
@FunctionalInterface
public interface BackendsReceivingTraffic {
    /** Stands in when no proxy reports its servers' states: every server is assumed to be as planned. */
    BackendsReceivingTraffic SILENT = service -> Served.AS_PLANNED;

    /** Returns the present state of the service's servers in the proxy. */
    Served served(ServicePlan service);

    /**
     * The state of one service in a proxy.
     *
     * @param servers the servers by backend; a backend is missing if no proxy reports on it
     */
    record Served(Map<BackendId, Server> servers) {
        /** The state of a service of which only the plan is known. */
        public static final Served AS_PLANNED = new Served(Map.of());

        public Served {
            servers = Map.copyOf(servers);
        }

        /** Returns true if the server gets new sessions now. */
        public boolean serving(ServerPlan server) {
            Server seen = servers.get(server.backend().id());
            return seen == null ? server.serving() : seen.serving();
        }

        /** Returns the weights of a ready server in the proxy; else, or if no proxy tells, those of the plan and the registry. */
        public Weights weights(ServerPlan server) {
            return Optional.ofNullable(servers.get(server.backend().id()))
                    .filter(_ -> server.admin() == ServerPlan.Admin.READY)
                    .flatMap(Server::weights)
                    .orElseGet(() -> new Weights(
                            server.weight().value(), server.backend().weight().value()));
        }

        /** Returns why the proxy gives the server no sessions although the plan has it ready; else empty. */
        public Optional<Out> out(ServerPlan server) {
            return Optional.ofNullable(servers.get(server.backend().id())).flatMap(Server::out);
        }
    }

    /**
     * A backend's server in a proxy.
     *
     * @param serving whether new sessions go to it
     * @param out why the proxy itself has taken it out; empty: it has not
     */
    record Server(boolean serving, Optional<Out> out, Optional<Weights> weights) {}

    /** The weight that a server has in the proxy, and the one in the proxy's file. */
    record Weights(int now, int written) {}

    /**
     * The reason why a proxy gives no sessions to a server that the plan has ready.
     *
     * @param by which proxy: {@code haproxy}
     * @param state {@code down} by its own check, {@code maint}, {@code drain}, {@code stopping}, {@code missing}: it
     *     has no such server, or {@code unreachable}: the proxy itself does not answer
     * @param reason the explanation, in one line for operators
     */
    record Out(String by, String state, String reason) {}
}
