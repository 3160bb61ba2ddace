package org.bolabaden.outrider.core.haproxy.socket;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/** One change of the running HAProxy. {@link #line()} is what is sent; values were validated at construction. */
public sealed interface RuntimeApiCommand {
    /** Returns the server that the command changes. */
    ServerRef server();

    record SetState(ServerRef server, Admin admin) implements RuntimeApiCommand {}

    record SetWeight(ServerRef server, Weight weight) implements RuntimeApiCommand {}

    /**
     * Sets a server's weight to 100 % or 0 %, which is all that a static algorithm (source, static-rr, first …)
     * accepts.
     */
    record SetFullWeight(ServerRef server, boolean full) implements RuntimeApiCommand {}

    record SetAddress(ServerRef server, InetAddress address, int port) implements RuntimeApiCommand {
        // HAProxy 2.6 answers "no need to change the addr, port changed from …"; 3.x names only the part that changed.
        private static final Pattern CHANGED = Pattern.compile("(?s)(IP changed|port changed|no need to change).*");

        public SetAddress {
            requirePort(port);
        }
    }

    /**
     * Adds a server, in maintenance and with its check off. A {@code backup} server stands by while others serve.
     *
     * @param options how the server is reached and checked
     */
    record AddServer(
            ServerRef server, InetAddress address, int port, Weight initial, boolean backup, ServerOptions options)
            implements RuntimeApiCommand {
        public AddServer {
            requirePort(port);
        }

        /** Returns this command with the given server options and weight. */
        public AddServer reached(ServerOptions by, Weight weight) {
            return new AddServer(server, address, port, weight, backup || by.has("backup"), by.without("backup"));
        }

        /** Returns the line that declares this server in haproxy.cfg. */
        public String configured() {
            return "server " + server.server() + " " + target() + (backup ? " backup" : "");
        }

        /** Returns the server's address as text, without brackets. */
        public String host() {
            return literal(address);
        }

        private String target() {
            String host = host();
            return ((host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port + " " + options).strip();
        }
    }

    record DeleteServer(ServerRef server) implements RuntimeApiCommand {}

    record EnableHealth(ServerRef server) implements RuntimeApiCommand {}

    /** Pauses HAProxy's own check. */
    record DisableHealth(ServerRef server) implements RuntimeApiCommand {}

    record EnableAgent(ServerRef server) implements RuntimeApiCommand {}

    /** Marks the server down. If its check is enabled, it comes up again after {@code rise} checks have passed. */
    record HealthDown(ServerRef server) implements RuntimeApiCommand {}

    record HealthUp(ServerRef server) implements RuntimeApiCommand {}

    /** Has the balancer pass the server over until its next check passes. Its sessions go on. */
    record HealthStopping(ServerRef server) implements RuntimeApiCommand {}

    /** Asks how many sessions the servers of this server's backend have; changes nothing. */
    record CountSessions(ServerRef server) implements RuntimeApiCommand {}

    /**
     * Ends the server's sessions. Established ones end at once; for those still connecting it depends on the version.
     */
    record ShutSessions(ServerRef server) implements RuntimeApiCommand {}

    /** Returns the command as a line of HAProxy's runtime API. */
    default String line() {
        return switch (this) {
            case SetState set -> "set server " + set.server + " state " + set.admin.word();
            case SetWeight set -> "set server " + set.server + " weight " + set.weight;
            case SetFullWeight set -> "set server " + set.server + " weight " + (set.full ? "100%" : "0%");
            case SetAddress set -> "set server " + set.server + " addr " + literal(set.address) + " port " + set.port;
            // HAProxy 3.x refuses the word "enabled" in "add server".
            case AddServer add ->
                "add server " + add.server + " " + add.target() + " weight " + add.initial
                        + (add.backup ? " backup" : "");
            case DeleteServer _ -> "del server " + server();
            case EnableHealth _ -> "enable health " + server();
            case DisableHealth _ -> "disable health " + server();
            case EnableAgent _ -> "enable agent " + server();

            case HealthDown _ -> "set server " + server() + " health down";
            case HealthUp _ -> "set server " + server() + " health up";
            case HealthStopping _ -> "set server " + server() + " health stopping";
            case CountSessions _ -> ProxyStats.servers(server().backend());
            case ShutSessions _ -> "shutdown sessions server " + server();
        };
    }

    /** Interprets HAProxy's reply. An empty reply means success, except for the commands that answer with a text. */
    default RuntimeReply parseReply(String text) {
        String bare = text.strip();
        boolean done = switch (this) {
            case SetAddress _ ->
                bare.isEmpty() || SetAddress.CHANGED.matcher(bare).matches();
            case AddServer _ -> bare.equals("New server registered.");
            case DeleteServer _ -> bare.equals("Server deleted.");
            case CountSessions _ -> bare.startsWith("# ");
            default -> bare.isEmpty();
        };
        return new RuntimeReply(done, bare);
    }

    /**
     * Returns true if the command needs its own connection. On HAProxy 2.6 the replies to {@code add server} and
     * {@code del server} lack the closing blank line, so later replies would be matched to the wrong commands.
     */
    default boolean alone() {
        return this instanceof AddServer || this instanceof DeleteServer;
    }

    /**
     * Returns true if the command sets a state that can be read back. Having to repeat it then reveals outside changes.
     */
    default boolean setting() {
        return !(this instanceof HealthUp || this instanceof CountSessions || this instanceof ShutSessions);
    }

    private static void requirePort(int port) {
        if (port < 1 || port > 65_535) {
            // HAProxy silently wraps a port that is too large: 99999 becomes 34463.
            throw new IllegalArgumentException("not a port: " + port + " (1 to 65535)");
        }
    }

    private static String literal(InetAddress address) {
        String text = address.getHostAddress();
        int scope = text.indexOf('%');
        return scope < 0 ? text : text.substring(0, scope);
    }
}
