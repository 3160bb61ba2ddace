package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One backend of haproxy.cfg.
 *
 * @param balance empty if the file has none
 * @param servers the options of each server line
 */
record DrawnBackend(
        int number,
        boolean http,
        boolean listen,
        String balance,
        boolean cookies,
        DrawnCheck check,
        List<String> options,
        List<String> servers) {
    static DrawnBackend draw(int number, Dice dice) {
        boolean http = dice.percent(90);
        String balance = dice.percent(80)
                ? dice.oneOf(
                        "",
                        "",
                        "roundrobin",
                        "roundrobin",
                        "roundrobin",
                        "leastconn",
                        "leastconn",
                        "random",
                        "random(3)")
                : http
                        ? dice.oneOf(
                                "static-rr", "first", "source", "uri", "url_param user", "hdr(X-Client)", "hash path")
                        : dice.oneOf("static-rr", "first", "source", "rdp-cookie");
        return new DrawnBackend(
                number,
                http,
                dice.percent(30),
                balance,
                http && dice.percent(15),
                DrawnCheck.draw(dice),
                options(dice, http),
                servers(dice));
    }

    private static List<String> options(Dice dice, boolean http) {
        return Stream.of(
                        dice.oneOf("", "option redispatch", "option redispatch 1"),
                        dice.oneOf("", "", "retries 0", "retries 2"),
                        http
                                ? dice.oneOf(
                                        "",
                                        "",
                                        "",
                                        "retry-on all-retryable-errors",
                                        "retry-on conn-failure 503",
                                        "retry-on 404")
                                : "",
                        dice.oneOf("", "", "timeout check 2s"),
                        dice.percent(10) ? "hash-type consistent" : "",
                        dice.percent(20)
                                ? "default-server "
                                        + dice.oneOf("maxconn 100", "slowstart 5s", "on-marked-down shutdown-sessions")
                                : "",
                        dice.oneOf("", "load-server-state-from-file global"))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static List<String> servers(Dice dice) {
        int count = dice.oneOf(1, 2, 2, 2, 3, 3, 3, 3, 3, 4);
        List<Integer> weights = dice.percent(50)
                ? List.of()
                : dice.oneOf(
                        List.of(100), List.of(10), List.of(256), List.of(3, 2, 1), List.of(95, 5), List.of(50, 50, 0));
        String last = count > 1 && dice.percent(20) ? dice.oneOf(" backup", " backup", " disabled") : "";
        return IntStream.range(0, count)
                .mapToObj(i -> (weights.isEmpty() ? "" : " weight " + weights.get(i % weights.size()))
                        + (i == count - 1 ? last : ""))
                .toList();
    }

    String name() {
        return "app" + number;
    }

    String frontAddress() {
        return address(99);
    }

    String address(int server) {
        return "127.77." + number + "." + (100 + server);
    }

    IntStream eachServer() {
        return IntStream.range(0, servers.size());
    }

    boolean isBackup(int server) {
        return servers.get(server).endsWith("backup");
    }

    /** Whether docs/limits.md promises weights here. */
    boolean canBeWeighted() {
        return http && balance.matches("|roundrobin|leastconn|random.*");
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
        if (cookies) {
            lines.add("cookie SERVER insert indirect nocache");
        }
        lines.addAll(options);
        lines.addAll(check.form().lines);
        eachServer()
                .forEach(i -> lines.add("server s%d %s:{port} %s%s%s"
                        .formatted(
                                i, address(i), check.serverOptions(), cookies ? " cookie s" + i : "", servers.get(i))));
        return String.join("\n    ", lines) + "\n";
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
