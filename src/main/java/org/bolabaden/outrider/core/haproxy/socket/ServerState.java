package org.bolabaden.outrider.core.haproxy.socket;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The present state of one HAProxy server, from {@code show servers state}.
 *
 * @param ref its name
 * @param address where it connects to; empty: not resolved, or not an IP server
 * @param port 0 to 65535
 * @param operational 0 down, 1 starting, 2 up, 3 stopping
 * @param adminBits 1 forced maint, 2 inherited maint, 4 {@code disabled} in the file, 8 forced drain, 16 inherited
 *     drain, 32 maint because its name does not resolve
 * @param weight the effective weight, 0 to 256
 * @param initialWeight the weight of the file, 0 to 256
 * @param fqdn the host name of the file; empty: an address stands there
 * @param checkBits 2 a check is configured, 4 it is enabled, 8 paused
 * @param agentBits the same bits for its agent-check
 * @param checkPort which port the check asks; 0: the port that sessions go to
 * @param checkAddress which address the check asks; empty: the address that sessions go to
 * @param tls whether HAProxy connects with TLS
 * @param fromSrvRecord whether an SRV record gives it its address, port and weight
 * @param lastCheck how its last check has ended
 */
public record ServerState(
        ServerRef ref,
        Optional<InetAddress> address,
        int port,
        int operational,
        int adminBits,
        int weight,
        int initialWeight,
        Optional<String> fqdn,
        int checkBits,
        int agentBits,
        int checkPort,
        Optional<String> checkAddress,
        boolean tls,
        boolean fromSrvRecord,
        LastCheck lastCheck) {
    private static final String VERSION = "1";
    private static final int FORCED_MAINT = 1;
    private static final int INHERITED_MAINT = 2;
    private static final int FORCED_DRAIN = 8;
    private static final int DISABLED_IN_FILE = 4;
    private static final int INHERITED_DRAIN = 16;
    private static final int UNRESOLVED = 32;
    private static final int STOPPING = 3;
    private static final int ANY_MAINT_OR_DRAIN = 1 | 2 | 8 | 16 | 32;

    /** The result of HAProxy's own check. */
    public enum LastCheck {
        PASSED,
        /** The server has asked for no new sessions through {@code disable-on-404}. */
        ASKED_TO_STOP,
        OTHER;

        /** Reads HAProxy's number for L4OK, L6OK, L7OK, PROCOK and L7OKC. */
        static LastCheck of(long status) {
            return switch ((int) status) {
                case 6, 9, 15, 20 -> PASSED;
                case 16 -> ASKED_TO_STOP;
                default -> OTHER;
            };
        }
    }

    /**
     * Returns the administrative state that an operator or Outrider set. Bit 4 only records the file's {@code disabled}
     * and stays after {@code state ready}; the inherited bits are not ours to change.
     */
    public Admin admin() {
        if ((adminBits & FORCED_MAINT) != 0) {
            return Admin.MAINT;
        }
        return (adminBits & FORCED_DRAIN) != 0 ? Admin.DRAIN : Admin.READY;
    }

    /** Returns true if the server can get new sessions: it is ready, up, and has a weight. */
    public boolean serving() {
        return (adminBits & ANY_MAINT_OR_DRAIN) == 0 && operational != 0 && weight > 0;
    }

    /** Returns true if the server is up but asked for no new sessions through {@code disable-on-404} ({@code NOLB}). */
    public boolean stopping() {
        return operational == STOPPING && (lastCheck == LastCheck.ASKED_TO_STOP || !checkEnabled());
    }

    /** Returns true if a command has set the server to {@code NOLB}, which its next passed check ends. */
    public boolean resting() {
        return operational == STOPPING && lastCheck != LastCheck.ASKED_TO_STOP;
    }

    /** Returns true if the server is in maintenance, for whatever reason. */
    public boolean inMaintenance() {
        return (adminBits & (FORCED_MAINT | INHERITED_MAINT | UNRESOLVED)) != 0;
    }

    /** Returns true if HAProxy's resolver has no address for the server. */
    public boolean unresolved() {
        return (adminBits & UNRESOLVED) != 0;
    }

    /** Returns true if a command or the file has put the server, or the one that it tracks, into maintenance. */
    public boolean putIntoMaintenance() {
        return (adminBits & (FORCED_MAINT | INHERITED_MAINT)) != 0;
    }

    /** Returns why the server is in maintenance, or an empty string if a command or its file put it there. */
    public String maintenanceReason() {
        return (adminBits & FORCED_MAINT) != 0
                ? ""
                : (adminBits & UNRESOLVED) != 0
                        ? ": HAProxy cannot resolve its host name"
                        : ": it tracks another server";
    }

    /** Returns true if the server is drained, directly or through a server that it tracks. */
    public boolean draining() {
        return (adminBits & (FORCED_DRAIN | INHERITED_DRAIN)) != 0;
    }

    /** Returns true if HAProxy's own check holds the server down, and it is neither drained nor in maintenance. */
    public boolean checkedDown() {
        return operational == 0 && (adminBits & ANY_MAINT_OR_DRAIN) == 0 && checkConfigured();
    }

    /** Returns true if the server is down, and no check runs that could bring it up. */
    public boolean markedDown() {
        return operational == 0 && (adminBits & ANY_MAINT_OR_DRAIN) == 0 && !checkEnabled() && !agentEnabled();
    }

    /** Returns true if haproxy.cfg declares the server as {@code disabled}. */
    public boolean disabledInFile() {
        return (adminBits & DISABLED_IN_FILE) != 0;
    }

    /** Returns true if the server's check uses the port that its sessions go to. */
    public boolean checkedWhereItServes() {
        return checkPort == 0 || checkPort == port;
    }

    /**
     * Returns true if another of these servers has the same host name and port, as the slots of a
     * {@code server-template} do.
     */
    public boolean sharesName(List<ServerState> backend) {
        return fqdn.isPresent()
                && backend.stream()
                        .anyMatch(other -> other.fqdn.equals(fqdn) && other.port == port && !other.ref.equals(ref));
    }

    /** Returns true for a slot of a {@code server-template} in that backend for which HAProxy has no address. */
    public boolean isEmptySlot(List<ServerState> backend) {
        return unresolved() && sharesName(backend);
    }

    public boolean agentConfigured() {
        return (agentBits & 2) != 0;
    }

    public boolean agentEnabled() {
        return (agentBits & 4) != 0;
    }

    public boolean checkConfigured() {
        return (checkBits & 2) != 0;
    }

    public boolean checkEnabled() {
        return (checkBits & 4) != 0;
    }

    /** Parses the response to {@code show servers state}, for all backends or for one, without {@link ServerRef#WAITING}. */
    public static List<ServerState> parse(String response) throws UnreadableReplyException {
        return parse(response.lines().toList());
    }

    static List<ServerState> parse(List<String> response) throws UnreadableReplyException {
        if (response.isEmpty() || !response.getFirst().equals(VERSION)) {
            throw new UnreadableReplyException("version 1 of 'show servers state'", String.join("\n", response));
        }
        List<ServerState> servers = new ArrayList<>();
        // Thousands of servers have the same few addresses.
        Map<String, Optional<InetAddress>> addresses = new HashMap<>();
        ResponseTableCursor row = ResponseTableCursor.before(
                response.subList(1, response.size()),
                ' ',
                "be_name",
                "srv_name",
                "srv_addr",
                "srv_op_state",
                "srv_admin_state",
                "srv_uweight");
        while (row.next()) {
            String name = row.text("srv_name");
            if (ServerRef.isName(row.text("be_name")) && ServerRef.isName(name) && !name.equals(ServerRef.WAITING)) {
                servers.add(of(row, addresses.computeIfAbsent(row.text("srv_addr"), HostName::literal)));
            }
        }
        return servers;
    }

    private static ServerState of(ResponseTableCursor row, Optional<InetAddress> address) {
        return new ServerState(
                new ServerRef(row.text("be_name"), row.text("srv_name")),
                address,
                (int) row.number("srv_port"),
                (int) row.number("srv_op_state"),
                (int) row.number("srv_admin_state"),
                (int) row.number("srv_uweight"),
                (int) row.number("srv_iweight"),
                text(row, "srv_fqdn"),
                (int) row.number("srv_check_state"),
                (int) row.number("srv_agent_state"),
                (int) row.number("srv_check_port"),
                text(row, "srv_check_addr"),
                row.text("srv_use_ssl").equals("1"),
                text(row, "srvrecord").isPresent(),
                LastCheck.of(row.number("srv_check_status")));
    }

    private static Optional<String> text(ResponseTableCursor row, String column) {
        return Optional.of(row.text(column)).filter(text -> !text.isEmpty() && !text.equals("-"));
    }
}
