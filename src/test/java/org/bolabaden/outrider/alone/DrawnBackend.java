package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.alone.DrawnServer.Role;

/**
 * One backend of haproxy.cfg. What Outrider may do with it follows from these fields, and never from what Outrider
 * says.
 *
 * @param balance empty if the file has none, or if the affinity sets it
 */
record DrawnBackend(
        int number,
        boolean http,
        boolean listen,
        String balance,
        Affinity affinity,
        WeightSource weights,
        DrawnCheck check,
        List<String> options,
        List<DrawnServer> servers) {
    String name() {
        return "app" + number;
    }

    String frontAddress() {
        return "127.77." + number + ".99";
    }

    String address(int server) {
        return "127.77." + number + "." + (100 + server);
    }

    /** The operator may move a server, or its health check, to this address. */
    String spareAddress(int server) {
        return "127.77." + number + "." + (150 + server);
    }

    /** Returns the target of the server's SRV record. */
    String host(int server) {
        return "s" + server + "." + name() + ".example.test";
    }

    boolean isAt(int server, String address) {
        return Stream.of(address(server), spareAddress(server), host(server)).anyMatch(address::startsWith);
    }

    String srvName() {
        return "_" + name() + "._tcp.example.test";
    }

    IntStream eachServer() {
        return IntStream.range(0, servers.size());
    }

    boolean has(int server, Role role) {
        return servers.get(server).role() == role;
    }

    boolean isBackup(int server) {
        return has(server, Role.BACKUP);
    }

    boolean hasOption(String start) {
        return options.stream().anyMatch(option -> option.startsWith(start));
    }

    /** Whether its clients may be writers, which get other data at the backup. */
    boolean isDatabase() {
        return !http && eachServer().anyMatch(this::isBackup);
    }

    /** Whether a removal moves clients to other state, so that Outrider may only watch. */
    boolean holdsState() {
        return affinity != Affinity.NONE || isDatabase();
    }

    /** Whether the manual promises weights here, given a readable haproxy.cfg. */
    boolean canBeWeighted() {
        return http && !holdsState() && weights.isFile() && balance.matches("|roundrobin|leastconn|random.*");
    }

    /** Returns its sections, with placeholders for the ports. */
    String text() {
        String mode = http ? "mode http" : "mode tcp";
        List<String> lines = new ArrayList<>(List.of(
                listen ? "listen " + name() : "frontend to-" + name(), mode, "bind " + frontAddress() + ":{front}"));
        if (!listen) {
            lines.addAll(List.of("default_backend " + name() + "\nbackend " + name(), mode));
        }
        if (!balance.isEmpty()) {
            lines.add("balance " + balance);
        }
        lines.addAll(affinity.lines);
        lines.addAll(options);
        lines.addAll(check.form().lines);
        if (weights.hasSrvRecords()) {
            lines.add("server-template s %d %s %s%s"
                    .formatted(servers.size() + 1, srvName(), check.serverOptions(), weights.serverOptions));
        } else {
            eachServer().filter(i -> !has(i, Role.ADDED)).forEach(i -> lines.add("server s" + i + " " + settings(i)));
        }
        return String.join("\n    ", lines) + "\n";
    }

    /** Returns what follows the server's name, in the file or in {@code add server}. */
    String settings(int server) {
        return address(server) + ":{port} " + check.serverOptions() + weights.serverOptions
                + affinity.serverOptions(server) + servers.get(server).options();
    }

    /** Returns its entry in a services.yaml that lists the servers. */
    String listed() {
        String own = !http
                ? "port: " + (7000 + number)
                : check.form().lines.isEmpty() ? "check: {type: tcp}" : "check: {path: /health}";
        return "  %s: {%s, backends: %s}\n"
                .formatted(
                        name(),
                        own,
                        eachServer()
                                .mapToObj(i -> "'" + address(i) + ":{port}'")
                                .toList());
    }
}
