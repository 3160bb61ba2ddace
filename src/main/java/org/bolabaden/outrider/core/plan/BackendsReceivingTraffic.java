package org.bolabaden.outrider.core.plan;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;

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
     * @param dryRun the servers whose plan is not applied, because Outrider is in a dry run
     */
    record Served(Map<BackendId, Server> servers, Map<BackendId, DryRunServer> dryRun) {
        /** The state of a service of which only the plan is known. */
        public static final Served AS_PLANNED = new Served(Map.of());

        public Served {
            servers = Map.copyOf(servers);
            dryRun = Map.copyOf(dryRun);
        }

        /** Creates the state of a service whose plan is applied. */
        public Served(Map<BackendId, Server> servers) {
            this(servers, Map.of());
        }

        /**
         * Returns the server's administrative state: the plan's, or the proxy's if Outrider leaves the server to it.
         */
        public ServerPlan.Admin state(ServerPlan server) {
            return inDryRun(server)
                    .map(DryRunServer::state)
                    .orElse(isLeftIn(server) ? ServerPlan.Admin.READY : server.admin());
        }

        private boolean isLeftIn(ServerPlan server) {
            return server.admin() == ServerPlan.Admin.MAINT
                    && (server.options().leftToHaproxy()
                            || server.backend().followed().isPresent())
                    && serving(server);
        }

        /** Returns why the server has its plan. A dry run tells the plan as something that Outrider would do. */
        public String reason(ServerPlan server) {
            return inDryRun(server)
                    .map(unchanged -> unchanged.evidence()
                            + unchanged.withheld().map(change -> "; " + change).orElse(""))
                    .orElse(server.reason());
        }

        /** Returns what Outrider would do to the server now, were it not in a dry run. */
        public Optional<String> withheld(ServerPlan server) {
            return inDryRun(server).flatMap(DryRunServer::withheld);
        }

        private Optional<DryRunServer> inDryRun(ServerPlan server) {
            return Optional.ofNullable(dryRun.get(server.backend().id()));
        }

        /** Returns true if the server gets new sessions now. */
        public boolean serving(ServerPlan server) {
            Server seen = servers.get(server.backend().id());
            return seen == null ? server.serving() : seen.serving();
        }

        /**
         * Returns the weights of a ready server in the proxy; else, or if no proxy tells, those of the plan and the
         * registry.
         */
        public Weights weights(ServerPlan server) {
            return Optional.ofNullable(servers.get(server.backend().id()))
                    .filter(_ -> server.admin() == ServerPlan.Admin.READY || isLeftIn(server))
                    .flatMap(Server::weights)
                    .or(() -> inDryRun(server).map(DryRunServer::weights))
                    .orElseGet(() -> new Weights(
                            server.weight().value(), server.backend().weight().value()));
        }

        /**
         * Returns true if a followed HAProxy has servers that the plan does not know yet. It then lacks this one, or
         * sends the clients past it although no other server of the plan takes them.
         */
        public boolean isAheadOfThePlan(ServerPlan server) {
            Server seen = servers.get(server.backend().id());
            if (seen == null
                    || seen.out().isPresent()
                    || server.backend().followed().isEmpty()) {
                return false;
            }
            return seen.weights()
                    .map(weights -> weights.now() > 0
                            && server.admin() == ServerPlan.Admin.READY
                            && servers.values().stream().noneMatch(Server::serving))
                    .orElse(!seen.serving());
        }

        /** Returns true if the proxy's own health check is about to decide on the server. */
        public boolean doubts(ServerPlan server) {
            Server seen = servers.get(server.backend().id());
            return seen != null && seen.doubted();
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
     * @param doubted whether the proxy checks it, and the last check has failed or the first is still to come
     */
    record Server(boolean serving, Optional<Out> out, Optional<Weights> weights, boolean doubted) {}

    /**
     * A server as a dry run leaves it in the proxy.
     *
     * @param evidence what Outrider has found
     * @param withheld what Outrider would do about that; empty if nothing
     */
    record DryRunServer(ServerPlan.Admin state, Weights weights, String evidence, Optional<String> withheld) {}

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
