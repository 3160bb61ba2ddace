package org.bolabaden.outrider.core.haproxy.follow;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.RoleChecks;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ServerCheckOptions;
import org.bolabaden.outrider.core.haproxy.cfg.SupportedHealthChecks;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.followed.HaproxyCheckTiming;

/** What haproxy.cfg says of one backend's health check and servers. It has no effects, and is not thread-safe. */
final class HaproxyCfgHealthCheck {
    private static final Pattern ASKS =
            Pattern.compile("(?s)(option httpchk|(http|tcp)-check (send|expect)|external-check command) .*");
    // HAProxy keeps the backslash of an escape that it does not know. Such a word is read as a variable, which is never
    // copied.
    private static final Pattern RARE_ESCAPE = Pattern.compile("\\\\[^\\s#rn\"']");
    private static final String DEFAULT_INTERVAL = "2s";

    private final Map<String, ServerCheckOptions> servers = new HashMap<>();
    private final Map<String, ServerCheckOptions> templates = new HashMap<>();
    private final Optional<HealthCheckCopier> copier;
    private final Optional<String> timeout;
    private final boolean http;
    private final boolean namesRole;
    private final boolean checksTls;
    private final List<Integer> clientPorts;

    private HaproxyCfgHealthCheck(
            ProxySection section, Optional<ProxySection> certain, List<HaproxyFrontends.Bind> binds) {
        copier = certain.map(HealthCheckCopier::new);
        http = section.isHttp();
        clientPorts =
                binds.stream().map(bind -> bind.address().port()).distinct().toList();
        UnimportedConfigLines lines = new UnimportedConfigLines(section);
        timeout = lines.takeLast("timeout check .+").map(line -> line.word(2));
        checksTls = lines.takeLast("option ssl-hello-chk|(http|tcp)-check connect(?!.* (port|addr) ).* ssl( .*)?")
                .isPresent();
        namesRole = lines.take(ASKS).stream()
                // A Host header may have any word.
                .anyMatch(line -> RoleChecks.namesRole(line.text().replaceFirst("(?is)\\shost[: ].*", "")));
        ServerCheckOptions defaults = ServerCheckOptions.NONE;
        for (ProxySection.Line line : lines.rest()) {
            switch (line.word(0)) {
                case "default-server" -> defaults = defaults.and(wordsFrom(1, line));
                case "server" -> servers.put(line.word(1), defaults.and(wordsFrom(3, line)));
                case "server-template" -> templates.put(line.word(1), defaults.and(wordsFrom(4, line)));
                default -> {}
            }
        }
    }

    /**
     * Reads a file's backends, by their names.
     *
     * @param changed true if the file has changed since HAProxy loaded it, so that no check is copied
     */
    static Map<String, HaproxyCfgHealthCheck> byBackend(String text, boolean changed) {
        Map<String, List<HaproxyFrontends.Bind>> binds = HaproxyFrontends.parse(text);
        // A file without defaults may be one of several that HAProxy has loaded.
        List<ProxySection> sections = ProxySection.of(RARE_ESCAPE.matcher(text).replaceAll("\\$"), false);
        Map<String, ProxySection> certain = changed ? Map.of() : SupportedHealthChecks.of(sections);
        return sections.stream()
                .filter(ProxySection::isBackend)
                .collect(Collectors.toMap(
                        ProxySection::name,
                        section -> new HaproxyCfgHealthCheck(
                                section,
                                Optional.ofNullable(certain.get(section.name())),
                                binds.getOrDefault(section.name(), List.of())),
                        (first, _) -> first));
    }

    private static List<String> wordsFrom(int first, ProxySection.Line line) {
        return line.words().stream().skip(first).toList();
    }

    private Optional<ServerCheckOptions> options(ServerState server) {
        String name = server.ref().server();
        return Optional.ofNullable(servers.get(name))
                .or(() -> templates.keySet().stream()
                        .filter(prefix -> name.startsWith(prefix)
                                && name.substring(prefix.length()).matches("[0-9]+"))
                        .max(Comparator.comparingInt(String::length))
                        .map(templates::get));
    }

    /** Returns the port at which the backend's clients arrive; empty if there are several, or none is known. */
    Optional<Integer> clientPort() {
        return clientPorts.size() == 1 ? Optional.of(clientPorts.getFirst()) : Optional.empty();
    }

    boolean namesRole() {
        return namesRole;
    }

    /**
     * Returns true if HAProxy's check uses TLS at the server's own port, as it may where HAProxy passes the clients'
     * TLS through.
     */
    boolean showsTlsPort(ServerState server) {
        return server.checkedWhereItServes()
                && (checksTls
                        || options(server)
                                .filter(ServerCheckOptions::checksWithTls)
                                .isPresent());
    }

    /** Returns how HAProxy speaks to the server. Whether its certificate is valid is left to HAProxy's check. */
    BackendProtocol protocol(ServerState server, Optional<String> host) {
        ServerCheckOptions options = options(server).orElse(ServerCheckOptions.NONE);
        return new BackendProtocol(
                server.tls(), false, options.value("proto").equals(Optional.of("h2")), options.proxyProtocol(), host);
    }

    /**
     * Returns a copy of the server's check; empty if it has none, if that only connects, or if the copy is not certain.
     */
    Optional<HealthCheckDefinition> of(ServerState server, HealthCheckDefinition.Schedule usual) {
        if (copier.isEmpty() || !server.checkEnabled()) {
            return Optional.empty();
        }
        return options(server)
                .flatMap(options -> schedule(options, usual)
                        .flatMap(schedule -> copier.get().of(server, options, schedule)));
    }

    /**
     * A healthy server is asked no more often than the file says, and has as long to answer. In {@code mode http} a long
     * interval does not prolong that, since a timeout counts there only if clients hang too.
     */
    private Optional<HealthCheckDefinition.Schedule> schedule(
            ServerCheckOptions options, HealthCheckDefinition.Schedule usual) {
        String inter = options.value("inter").orElse(DEFAULT_INTERVAL);
        return duration(inter)
                .flatMap(interval -> duration(timeout.orElse(inter))
                        .map(limit -> new HealthCheckDefinition.Schedule(
                                between(usual.interval(), interval, Duration.ofDays(1)),
                                between(
                                        usual.timeout(),
                                        limit,
                                        http && timeout.isEmpty()
                                                ? Collections.max(
                                                        List.of(usual.timeout(), HaproxyCheckTiming.DEFAULT_INTERVAL))
                                                : Duration.ofMinutes(1)))));
    }

    private static Duration between(Duration min, Duration desired, Duration max) {
        return Duration.ofMillis(Math.clamp(desired.toMillis(), min.toMillis(), max.toMillis()));
    }

    private static Optional<Duration> duration(String written) {
        return DurationText.parse(written.matches("[0-9]+") ? written + "ms" : written)
                .filter(Duration::isPositive);
    }
}
