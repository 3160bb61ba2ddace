package org.bolabaden.outrider.apply.haproxy.follow;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.apply.haproxy.cfg.CheckDraft;
import org.bolabaden.outrider.apply.haproxy.cfg.HaproxyCheckKeys;
import org.bolabaden.outrider.apply.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.apply.haproxy.cfg.UnreadLines;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.config.registry.WireProtocol;
import org.bolabaden.outrider.config.registry.checks.Check;
import org.bolabaden.outrider.config.registry.load.CheckText;
import org.bolabaden.outrider.config.registry.yaml.DurationText;
import org.bolabaden.outrider.health.standby.RoleChecks;

/** The check that one backend has in haproxy.cfg, as far as Outrider can make the same. It has no effects, and is not thread-safe. */
final class FileCheck {
    private static final Pattern ASKS =
            Pattern.compile("(?s)(option httpchk|(http|tcp)-check (send|expect)|external-check command) .*");
    // With these options HAProxy's check goes another way than Outrider's could.
    private static final Pattern UNLIKE =
            Pattern.compile("crt|source|namespace|socks4|check-(proto|alpn|via-socks4)|fcgi");
    private static final Duration USUAL_INTERVAL = Duration.ofSeconds(2);

    private final Draft draft = new Draft();
    private final Map<String, ProxySection.Line> servers = new HashMap<>();
    private final Map<String, ProxySection.Line> templates = new HashMap<>();
    private final Map<List<Object>, Optional<Check>> made = new HashMap<>();
    private final Optional<Duration> timeout;
    private final boolean namesRole;
    private final List<Integer> clientPorts;

    private FileCheck(ProxySection section, List<HaproxyFrontends.Bind> binds) {
        clientPorts =
                binds.stream().map(bind -> bind.address().port()).distinct().toList();
        UnreadLines lines = new UnreadLines(section);
        HaproxyCheckKeys.take(section, lines, false, draft);
        timeout = lines.takeLast("timeout check .+").flatMap(line -> duration(line.word(2)));
        namesRole = section.lines().stream()
                .map(ProxySection.Line::text)
                .filter(text -> ASKS.matcher(text).matches())
                // A Host header may have any word.
                .anyMatch(text -> RoleChecks.namesRole(text.replaceFirst("(?is)\\shost[: ].*", "")));
        List<String> defaults = new ArrayList<>();
        for (ProxySection.Line line : lines.rest()) {
            switch (line.word(0)) {
                case "default-server" -> defaults.addAll(0, line.words());
                case "server" -> servers.put(line.word(1), options(line, defaults));
                case "server-template" -> templates.put(line.word(1), options(line, defaults));
                default -> {}
            }
        }
    }

    /** Returns the checks of a file's backends, by their names. */
    static Map<String, FileCheck> byBackend(String text) {
        Map<String, List<HaproxyFrontends.Bind>> binds = HaproxyFrontends.parse(text);
        return ProxySection.of(text, true).stream()
                .filter(ProxySection::isBackend)
                .collect(Collectors.toMap(
                        ProxySection::name,
                        section -> new FileCheck(section, binds.getOrDefault(section.name(), List.of())),
                        (first, _) -> first));
    }

    /** Puts the server's own options before the defaults, so that the first of a kind counts. */
    private static ProxySection.Line options(ProxySection.Line line, List<String> defaults) {
        return new ProxySection.Line(
                line.number(),
                Stream.concat(line.words().stream().skip(3), defaults.stream()).toList());
    }

    private Optional<ProxySection.Line> options(ServerState server) {
        String name = server.ref().server();
        return Optional.ofNullable(servers.get(name))
                .or(() -> templates.keySet().stream()
                        .filter(name::startsWith)
                        .max(Comparator.comparingInt(String::length))
                        .map(templates::get));
    }

    private static boolean has(ProxySection.Line options, String flag) {
        return options.words().stream()
                .filter(word -> word.equals(flag) || word.equals("no-" + flag))
                .findFirst()
                .equals(Optional.of(flag));
    }

    /** Returns the port at which the backend's clients arrive; empty if there are several, or none is known. */
    Optional<Integer> clientPort() {
        return clientPorts.size() == 1 ? Optional.of(clientPorts.getFirst()) : Optional.empty();
    }

    boolean namesRole() {
        return namesRole;
    }

    /** Returns how HAProxy speaks to the server. Whether its certificate is valid is left to HAProxy's check. */
    WireProtocol wire(ServerState server, Optional<String> host) {
        ProxySection.Line options = options(server).orElse(new ProxySection.Line(0, List.of()));
        int proxy = options.words().stream().anyMatch(word -> word.startsWith("send-proxy-v2"))
                ? 2
                : has(options, "send-proxy") ? 1 : 0;
        return new WireProtocol(
                has(options, "ssl"), false, options.after("proto").equals("h2"), proxy, host);
    }

    /** Returns the server's check; empty if it has none, if that only connects, or if a part of it is not understood. */
    Optional<Check> of(ServerState server, Check.Schedule usual) {
        if (!draft.whole
                || !server.checkEnabled()
                || draft.check.path("type").asText("tcp").equals("tcp")) {
            return Optional.empty();
        }
        return options(server)
                .filter(options -> options.words().stream().noneMatch(UNLIKE.asMatchPredicate()))
                .flatMap(options -> {
                    String keys = keys(server, options).toString();
                    Check.Schedule schedule = schedule(options, usual);
                    return made.computeIfAbsent(List.of(keys, schedule), _ -> CheckText.parse(keys, schedule));
                });
    }

    private ObjectNode keys(ServerState server, ProxySection.Line options) {
        ObjectNode keys = draft.check.deepCopy();
        if (!server.checkedWhereItServes()) {
            keys.put("port", server.checkPort());
        }
        if (has(options, "addr")) {
            keys.put("address", options.after("addr"));
        }
        boolean likeTraffic = !has(options, "port") && !has(options, "addr") && !has(options, "no-check-ssl");
        return keys.put("tls", has(options, "check-ssl") || (likeTraffic && has(options, "ssl")));
    }

    /** A healthy server is asked no more often than the file says, and has as long to answer. */
    private Check.Schedule schedule(ProxySection.Line options, Check.Schedule usual) {
        Duration interval = duration(options.after("inter")).orElse(USUAL_INTERVAL);
        return new Check.Schedule(
                between(usual.interval(), interval, Duration.ofDays(1)),
                between(usual.timeout(), timeout.orElse(interval), Duration.ofMinutes(1)));
    }

    private static Duration between(Duration least, Duration wanted, Duration most) {
        return Duration.ofMillis(Math.clamp(wanted.toMillis(), least.toMillis(), most.toMillis()));
    }

    private static Optional<Duration> duration(String written) {
        return DurationText.parse(written.matches("[0-9]+") ? written + "ms" : written);
    }

    private static final class Draft implements CheckDraft {
        private final ObjectNode service = JsonNodeFactory.instance.objectNode();
        private final ObjectNode check = service.putObject("check");
        private boolean whole = true;

        @Override
        public ObjectNode mapping(String key) {
            return service.withObjectProperty(key);
        }

        @Override
        public void findPrimaryByRole() {
            check.put("role", "primary");
        }

        @Override
        public void note(String text) {
            whole = false;
        }

        @Override
        public void lacks(String what) {
            whole = false;
        }

        @Override
        public void close(String what) {
            whole = false;
        }
    }
}
