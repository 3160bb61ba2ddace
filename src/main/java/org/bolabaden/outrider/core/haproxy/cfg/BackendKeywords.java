package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Classes the keywords of a backend and of its servers, for HAProxy 2.6 to 3.4, by what they mean for a removal or a
 * new weight. Pure.
 *
 * <p>A keyword of two words is written with a slash. A server's keyword ends in {@code =} if a value follows it.
 * {@code BackendKeywordsTest} holds this table against {@code haproxy -dKcfg}, which omits the oldest keywords; those
 * are from HAProxy's manual.
 */
public final class BackendKeywords {
    /** What a keyword means for Outrider's actions. */
    public enum Effect {
        /** The keyword changes nothing of that, or the runtime socket shows what it does. */
        NONE,
        /** Clients belong to one server, so a removal takes them from their state. */
        AFFINITY,
        /** A change of a server's state ends established sessions. */
        ENDS_SESSIONS,
        /** HAProxy reaches the server by a path that Outrider's health checks do not take. */
        OTHER_PATH,
        /** Clients do not go to the server's own address. */
        OTHER_DESTINATION,
        /** HAProxy sends a mail or begins a slow start whenever a server takes clients again. */
        FOLLOWS_EACH_RETURN,
        UNKNOWN
    }

    private static final Map<String, Effect> OF_BACKEND = table(Map.of(
            Effect.AFFINITY,
            "cookie persist stick use-server option/prefer-last-server",
            Effect.OTHER_PATH,
            "source",
            Effect.FOLLOWS_EACH_RETURN,
            "email-alert",
            Effect.OTHER_DESTINATION,
            "dispatch transparent option/transparent action/set-dst action/set-dst-port",
            Effect.NONE,
            """
            .alert .diag .elif .else .endif .if .notice .warning
            acl backlog balance be-unpublished bind bind-process capture clitcpka-cnt clitcpka-idle clitcpka-intvl clitimeout compression
            contimeout crt declare default-server default_backend description disabled dynamic-cookie-key enabled
            error-log-format errorfile errorfiles errorloc errorloc302 errorloc303 external-check filter filter-sequence force-be-switch
            force-persist fullconn guid hash-balance-factor hash-preserve-affinity hash-type http-after-response http-check http-error
            http-response http-reuse http-send-name-header id ignore-persist load-server-state-from-file log log-format log-format-sd
            log-steps log-tag max-keep-alive-queue max-session-srv-conns maxconn mode/http mode/tcp monitor monitor-uri quic-initial
            rate-limit redirect retries retry-on server server-state-file-name server-template srvtcpka-cnt srvtcpka-idle srvtcpka-intvl
            srvtimeout ssl-f-use stats stick-table tcp-check tcp-request tcp-response timeout unique-id-format unique-id-header
            use-fcgi-app use_backend

            option/abortonclose option/accept-invalid-http-request option/accept-invalid-http-response
            option/accept-unsafe-violations-in-http-request option/accept-unsafe-violations-in-http-response option/allbackups
            option/checkcache option/clitcpka option/contstats option/disable-h2-upgrade option/dontlog-normal option/dontlognull
            option/external-check option/forwarded option/forwardfor option/h1-case-adjust-bogus-client option/h1-case-adjust-bogus-server
            option/http-buffer-request option/http-drop-request-trailers option/http-drop-response-trailers option/http-ignore-probes
            option/http-keep-alive option/http-no-delay option/http-pretend-keepalive option/http-restrict-req-hdr-names
            option/http-server-close option/http-use-htx option/http-use-proxy-header option/httpchk option/httpclose option/httplog
            option/httpslog option/idle-close-on-response option/independent-streams option/ldap-check option/log-health-checks
            option/log-separate-errors option/logasap option/mysql-check option/nolinger option/originalto option/persist
            option/pgsql-check option/redis-check option/redispatch option/smtpchk option/socket-stats
            option/splice-auto option/splice-request option/splice-response option/spop-check option/srvtcpka option/ssl-hello-chk
            option/tcp-check option/tcp-smart-accept option/tcp-smart-connect option/tcpka option/tcplog option/use-small-buffers

            action/accept action/add-acl action/add-header action/add-headers-bin action/allow action/auth action/cache-use action/capture
            action/del-acl action/del-header action/del-headers-bin action/del-map action/deny action/disable-l7-retry action/do-log
            action/do-resolve action/early-hint action/lua action/normalize-uri action/ot-group action/pause action/redirect action/reject
            action/replace-header action/replace-path action/replace-pathq action/replace-uri action/replace-value action/return
            action/sc-add-gpc action/sc-inc-gpc action/sc-inc-gpc0 action/sc-inc-gpc1 action/sc-set-gpt action/sc-set-gpt0
            action/send-spoe-group action/set-bandwidth-limit action/set-bc-mark action/set-bc-tos action/set-fc-mark action/set-fc-tos
            action/set-header action/set-headers-bin action/set-log-level action/set-map action/set-mark action/set-method action/set-nice
            action/set-path action/set-pathq action/set-priority-class action/set-priority-offset action/set-query action/set-retries
            action/set-src action/set-src-port action/set-timeout action/set-tos action/set-uri action/set-var action/set-var-fmt
            action/silent-drop action/strict-mode action/switch-mode action/tarpit action/track-sc action/unset-var action/use-service
            action/wait-for-body action/wait-for-handshake"""));

    private static final Map<String, Effect> OF_SERVER = table(Map.of(
            Effect.ENDS_SESSIONS,
            "on-marked-down= on-marked-up=",
            Effect.OTHER_PATH,
            "check-via-socks4 interface= namespace= socks4= source= usesrc=",
            Effect.OTHER_DESTINATION,
            "redir=",
            Effect.FOLLOWS_EACH_RETURN,
            "slowstart=",
            Effect.NONE,
            """
            addr= agent-addr= agent-check agent-inter= agent-port= agent-send= allow-0rtt alpn= backup ca-file= cc= check check-alpn=
            check-pool-conn-name= check-proto= check-reuse-pool check-send-proxy check-sni= check-sni-auto check-ssl ciphers= ciphersuites=
            client-sigalgs= cookie= crl-file= crt= curves= disabled downinter= enabled error-limit= fall= fastinter= force-sslv3
            force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 guid= hash-key= healthcheck= id= idle-ping= init-addr= init-state= inter=
            ktls= log-bufsize= log-proto= max-reuse= maxconn= maxqueue= minconn= no-agent-check no-backup no-check no-check-reuse-pool
            no-check-send-proxy no-check-sni-auto no-check-ssl no-renegotiate no-send-proxy no-send-proxy-v2 no-send-proxy-v2-ssl
            no-send-proxy-v2-ssl-cn no-sni-auto no-ssl no-ssl-reuse no-sslv3 no-tfo no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13
            non-stick npn= observe= on-error= pool-conn-name= pool-low-conn= pool-max-conn= pool-purge-delay= port= proto=
            proxy-v2-options= quic-cc-algo= renegotiate resolve-net= resolve-opts= resolve-prefer= resolvers= rise= send-proxy
            send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn set-proxy-v2-tlv-fmt= shard= sigalgs= sni= sni-auto ssl
            ssl-max-ver= ssl-min-ver= ssl-reuse stick strict-maxconn tcp-md5sig= tcp-ut= tfo tls-tickets track= verify= verifyhost=
            weight= ws="""));

    private BackendKeywords() {}

    private static Map<String, Effect> table(Map<Effect, String> keywords) {
        Map<String, Effect> table = new HashMap<>();
        keywords.forEach(
                (effect, words) -> Stream.of(words.split("\\s+", -1)).forEach(word -> table.put(word, effect)));
        return table;
    }

    /** A keyword as the file spells it, without values, which may be secrets. */
    public record Keyword(String text, Effect effect) {}

    /**
     * Classes a line of a backend or of its defaults. The options of a server are {@linkplain #ofServer classed one by
     * one}.
     */
    static Keyword ofLine(ProxySection.Line line) {
        String first = line.word(0);
        String second = line.word(1);
        return switch (first) {
            case "no", "default" ->
                new Keyword(
                        first + " " + second,
                        second.equals("option") || second.equals("log") ? Effect.NONE : Effect.UNKNOWN);
            case "option", "mode" -> of(first + " " + second, first + "/" + second);
            case "http-request" -> ofAction(first, second);
            case "tcp-request" ->
                second.equals("content") ? ofAction("tcp-request content", line.word(2)) : of(first, first);
            case "stick" -> of(first + " " + second, first);
            default -> of(first, first);
        };
    }

    private static Keyword ofAction(String rule, String written) {
        String action = withoutArguments(written);
        return of(rule + " " + action, "action/" + action.replaceFirst("^(lua)\\..*|^(track-sc)[0-9]+$", "$1$2"));
    }

    private static Keyword of(String text, String key) {
        return new Keyword(text, OF_BACKEND.getOrDefault(key, Effect.UNKNOWN));
    }

    static Keyword ofServer(String word) {
        String keyword = withoutArguments(word);
        return new Keyword(keyword, OF_SERVER.getOrDefault(takesValue(word) ? keyword + "=" : keyword, Effect.UNKNOWN));
    }

    static boolean takesValue(String serverKeyword) {
        return OF_SERVER.containsKey(withoutArguments(serverKeyword) + "=");
    }

    private static String withoutArguments(String word) {
        int at = word.indexOf('(');
        return at < 0 ? word : word.substring(0, at);
    }
}
