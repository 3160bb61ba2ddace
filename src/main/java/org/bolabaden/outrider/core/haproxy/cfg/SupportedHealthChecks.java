package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * Finds the health checks of a haproxy.cfg whose meaning is certain. Pure.
 *
 * <p>This is an allow-list. The check must have one of a few forms, and every other line of the backend and its
 * defaults must be known to leave the check alone. So a keyword of a later HAProxy, or a condition such as {@code .if},
 * makes the check uncertain.
 */
public final class SupportedHealthChecks {
    private static final Pattern OF_CHECK =
            Pattern.compile("(?s)(option (httpchk|tcp-check|redis-check)|(http|tcp)-check)( .*)?");
    private static final Pattern UNRELATED =
            Pattern.compile("(?s)(no )?(%s|option (%s))( .*)?".formatted(anyOf("""
            acl backlog balance bind capture compression cookie declare default-server default_backend description disabled
            dynamic-cookie-key email-alert enabled error-log-format errorfiles? errorloc\\d* filter force-persist fullconn guid hash-\\S+
            http-(after-response|error|request|response|reuse|send-name-header) id ignore-persist load-server-state-from-file log log-\\S+
            max-keep-alive-queue maxconn mode monitor monitor-uri rate-limit redirect retries retry-on server server-state-file-name
            server-template stats stick stick-table tcp-(request|response) timeout unique-id-\\S+ use-server use_backend (cli|srv)tcpka-\\S+"""), anyOf("""
            abortonclose allbackups checkcache (cli|srv)?tcpka contstats dontlog-normal dontlognull forwarded forwardfor httpclose
            http-(buffer-request|ignore-probes|keep-alive|no-delay|pretend-keepalive|server-close|use-htx) (https?|tcp)log
            idle-close-on-response independent-streams log-\\S+ logasap nolinger originalto persist prefer-last-server redispatch
            socket-stats splice-\\S+ tcp-smart-\\S+""")));

    // In these forms a tab ends each word, since a word may have blanks. Other methods than these may change data.
    private static final Pattern HTTP = form("""
            option httpchk (/WORD |(GET|HEAD|OPTIONS) /WORD (HTTP/1\\.[01] )?)?
            (http-check connect (default )?)?
            (http-check send (meth (GET|HEAD|OPTIONS) |uri /WORD |ver HTTP/1\\.[01] |hdr (?i:connection close )|
            hdr (?!(?i:connection|content-length|transfer-encoding|accept-encoding) )WORD WORD )++)?
            (http-check expect (status|string) WORD )?""");
    // Outrider's check for a replica also demands a link to the primary, so "role:slave" is not here.
    private static final Pattern REDIS = form("""
            option redis-check |option tcp-check (tcp-check connect )?
            (tcp-check send (?i:ping)\\r\\n tcp-check expect string \\+PONG )?
            (tcp-check send (?i:info(\\x20replication)?)\\r\\n tcp-check expect string role:master )?
            (tcp-check send (?i:quit)\\r\\n tcp-check expect string \\+OK )?""");

    private SupportedHealthChecks() {}

    /** Returns each backend that has a certain check, by its name, and with the lines of that check alone. */
    public static Map<String, ProxySection> of(List<ProxySection> sections) {
        Map<String, ProxySection> checks = new HashMap<>();
        NavigableSet<Integer> starts =
                sections.stream().map(ProxySection::number).collect(Collectors.toCollection(TreeSet::new));
        long openConditions = 0;
        for (ProxySection section : sections) {
            if (openConditions > 0 && section.kind().equals("defaults")) {
                break;
            }
            if (openConditions == 0 && section.isBackend()) {
                check(section, starts).ifPresent(check -> checks.put(section.name(), check));
            }
            openConditions += section.conditionsOpened();
        }
        return checks;
    }

    private static Optional<ProxySection> check(ProxySection backend, NavigableSet<Integer> starts) {
        UnimportedConfigLines lines = new UnimportedConfigLines(backend);
        List<Line> written = lines.take(OF_CHECK);
        lines.take(UNRELATED);
        if (written.isEmpty() || !lines.rest().isEmpty()) {
            return Optional.empty();
        }
        // A section that has a line of a check inherits no such line.
        int start = Objects.requireNonNull(starts.floor(written.getLast().number()));
        List<Line> check = written.stream()
                .filter(line -> line.number() > start && !line.word(1).equals("comment"))
                .toList();
        String words =
                check.stream().flatMap(line -> line.words().stream()).collect(Collectors.joining("\t", "", "\t"));
        return HTTP.matcher(words).matches() || REDIS.matcher(words).matches()
                ? Optional.of(new ProxySection(backend.kind(), backend.name(), start, check))
                : Optional.empty();
    }

    private static String anyOf(String words) {
        return words.replaceAll("\\s+", "|");
    }

    /** A WORD is printable ASCII without a variable. */
    private static Pattern form(String lines) {
        return Pattern.compile(lines.replace("\n", "").replace(' ', '\t').replace("WORD", "[ -~&&[^$]]*"));
    }
}
