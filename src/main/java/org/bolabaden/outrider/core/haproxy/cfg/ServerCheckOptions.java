package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a server in haproxy.cfg, including those of {@code default-server}. Pure.
 *
 * @param understood whether each option is one that a copy of the health check follows, or that is known to leave the
 *     check alone
 */
public record ServerCheckOptions(Map<String, String> values, boolean understood) {
    public static final ServerCheckOptions NONE = new ServerCheckOptions(Map.of(), true);

    private static final Set<String> FLAGS = Set.of("""
            check check-ssl check-send-proxy ssl send-proxy send-proxy-v2
            agent-check backup disabled enabled non-stick stick ssl-reuse sslv3 tls-tickets tlsv10 tlsv11""".split("\\s"));
    // HAProxy's check ignores "sni". Whether a certificate is valid is left to that check.
    private static final Set<String> WITH_VALUE = Set.of("""
            addr port inter check-sni
            agent-addr agent-inter agent-port agent-send ca-file cookie crl-file downinter error-limit fall fastinter guid hash-key id
            init-addr init-state max-reuse maxconn maxqueue minconn observe on-error on-marked-down on-marked-up pool-low-conn
            pool-max-conn pool-purge-delay redir resolve-net resolve-opts resolve-prefer resolvers rise slowstart sni ssl-min-ver
            track verify verifyhost weight""".split("\\s"));

    /** Adds the options of a line. As in HAProxy, the last of a kind counts. */
    public ServerCheckOptions and(List<String> words) {
        Map<String, String> all = new HashMap<>(values);
        boolean known = understood;
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            String flag = word.startsWith("no-") ? word.substring("no-".length()) : word;
            known &= WITH_VALUE.contains(word) || FLAGS.contains(flag);
            all.remove(flag);
            all.put(word, (WITH_VALUE.contains(word) || word.equals("proto")) && rest.hasNext() ? rest.next() : "");
        }
        return new ServerCheckOptions(all, known);
    }

    public boolean has(String option) {
        return values.containsKey(option);
    }

    public Optional<String> value(String option) {
        return Optional.ofNullable(values.get(option));
    }

    /** Returns the version of the PROXY protocol that the clients' connections begin with; 0 for none. */
    public int proxyProtocol() {
        if (values.keySet().stream().anyMatch(option -> option.startsWith("send-proxy-v2"))) {
            return 2;
        }
        return has("send-proxy") ? 1 : 0;
    }

    public boolean checksWithTls() {
        return has("check-ssl") || (checksLikeTraffic() && has("ssl"));
    }

    public boolean checksWithProxyProtocol() {
        return has("check-send-proxy") || (checksLikeTraffic() && proxyProtocol() > 0);
    }

    private boolean checksLikeTraffic() {
        return !has("port") && !has("addr");
    }
}
