package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;

/**
 * The lines of a haproxy.cfg that decide neither which clients get in nor which application answers. Every other line
 * must be converted.
 */
final class IgnorableDirectives {
    /**
     * The harmless lines of a proxy section: logs, tuning, and settings that the built-in templates have in their own
     * way. An ACL or a variable acts only through a rule.
     */
    static final Pattern SETTLED = beginning("""
            mode http, mode tcp, acl, enabled, disabled, description, id, log, no log, log-format, log-format-sd, log-tag, error-log-format,
            capture, declare capture, unique-id-format, retries, backlog, fullconn, http-reuse, hash-type, bind-process, stick-table,
            compression type, monitor fail, tcp-request inspect-delay, load-server-state-from-file, contimeout, clitimeout,
            timeout (connect|client|queue|check|tarpit|http-request|http-keep-alive|client-fin|server-fin),
            stats (hide-version|show-legends|show-node|show-desc|show-modules|refresh|realm|auth|admin|scope|http-request),
            option forwardfor( except \\S+| if-none)*+$, option redispatch, option httplog, option tcplog, option httpslog,
            (no )?option (dontlognull|dontlog-normal|logasap|log-health-checks|log-separate-errors|socket-stats|contstats),
            (no )?option (tcpka|clitcpka|srvtcpka|tcp-smart-accept|tcp-smart-connect|splice-auto|splice-request|splice-response|nolinger),
            (no )?option (http-keep-alive|http-server-close|httpclose|forceclose|http-pretend-keepalive|http-no-delay|http-use-htx),
            (no )?option (abortonclose|allbackups|prefer-last-server|http-ignore-probes|idle-close-on-response|redispatch),
            (http-request|http-response|tcp-request \\w+) (capture|set-log-level|track-sc\\d|(un)?set-var\\S*)""");

    /** The harmless lines of a proxy section whose loss a client may notice, so that a comment names them. */
    static final Pattern NOTICEABLE = beginning("""
            maxconn, errorfile, errorfiles, errorloc, errorloc302, errorloc303, http-error, retry-on, srvtimeout, email-alert,
            unique-id-header, compression offload, filter compression, filter cache, http-request cache-use, http-response cache-store,
            option (http-buffer-request|accept-invalid-http-request|accept-invalid-http-response)""");

    private static final Map<String, Pattern> OF_SECTIONS = Map.of(
            "global", beginning("""
                    daemon, master-worker, user, group, uid, gid, chroot, pidfile, node, description, quiet, debug, log, log-tag,
                    log-send-hostname, stats (socket|timeout|maxconn|bind-process), maxconn, maxpipes, maxsslconn, ulimit-n, nbproc, nbthread,
                    cpu-map, spread-checks, hard-stop-after, mworker-max-reloads, server-state-file, server-state-base, localpeer, tune\\.\\S+,
                    max-spread-checks, unix-bind, maxconnrate, maxsessrate, maxsslrate, thread-groups, ssl-server-verify required,
                    ca-base, crt-base, ssl-dh-param-file, ssl-default-(bind|server)-(ciphers|ciphersuites|curves),
                    ssl-default-(bind|server)-options( no-\\S+| force-\\S+| prefer-client-ciphers| ssl-m(in|ax)-ver \\S+)*+$,
                    setenv, presetenv, lua-load, lua-prepend-path, external-check, insecure-fork-wanted, expose-experimental-directives"""),
            "userlist", beginning("user, group"),
            "resolvers",
                    beginning("nameserver, parse-resolv-conf, hold, resolve_retries, timeout, accepted_payload_size"),
            "peers", beginning("peer, server, default-server, bind, table, log, enabled, disabled"),
            "mailers", beginning("mailer, timeout"),
            "cache", beginning("total-max-size, max-object-size, max-age, process-vary, max-secondary-entries"),
            "http-errors", beginning("errorfile"),
            "program", beginning("command, user, group, (no )?option start-on-reload"),
            "ring", beginning("description, format, maxlen, size, server, timeout, backing-file"),
            "log-forward", beginning("bind, dgram-bind, log, backlog, maxconn, timeout"));

    private IgnorableDirectives() {}

    /** The lines of a section that is no proxy, such as {@code global}, that are not known to be harmless. */
    static List<Line> unknownIn(ProxySection section) {
        UnimportedConfigLines lines = new UnimportedConfigLines(section);
        Optional.ofNullable(OF_SECTIONS.get(section.kind())).ifPresent(lines::take);
        return lines.rest();
    }

    private static Pattern beginning(String forms) {
        return Pattern.compile("(" + forms.replaceAll(",\\s+", "|") + ")( .*)?", Pattern.DOTALL);
    }
}
