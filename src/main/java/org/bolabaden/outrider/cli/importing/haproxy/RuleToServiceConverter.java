package org.bolabaden.outrider.cli.importing.haproxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * Converts the effects of haproxy.cfg's rules on a request into keys of services.yaml. If a rule cannot be converted,
 * the imported service refuses all clients. Pure.
 *
 * @param listener the port at which the request came in
 */
record RuleToServiceConverter(HaproxyFrontendPort listener, ImportedServiceDraft draft) {
    /**
     * A temporary key that holds a stripped prefix while requests are compared. {@link ServiceImportCandidate} turns it
     * into {@code strip_path}.
     */
    static final String STRIPPED = "stripped";

    void convert(HaproxyRule rule) {
        boolean always = rule.condition().equals(Truth.TRUE);
        boolean converted = switch (rule.action()) {
            case REFUSE -> allow(rule.condition());
            case LOGIN -> login(rule.condition());
            case HEADER -> always && header(rule.line().action());
            case STRIP -> always && strip(rule.line());
            case ALLOW, TO_HTTPS, ANSWER, USE_BACKEND, UNKNOWN -> false;
        };
        if (!converted) {
            draft.close(rule.line().toString());
        }
    }

    /**
     * Converts the condition of the haproxy.cfg rule that chose the backend. If it matches only some client addresses,
     * these become the service's {@code allow} list.
     */
    void route(HaproxyRule rule) {
        if (!rule.condition().equals(Truth.TRUE)) {
            allow(rule.condition().negated());
            draft.notes.add(rule.line()
                    + " matches only some source addresses: 'allow' now refuses all other clients, whereas HAProxy"
                    + " tried its next rule for them");
        }
    }

    private boolean allow(Acl refused) {
        Optional<List<List<String>>> lists = IpAllowlistConverter.of(refused);
        lists.ifPresent(all -> all.forEach(ranges -> IpAllowlistConverter.narrow(draft, ranges)));
        return lists.isPresent();
    }

    private boolean login(Acl asked) {
        if (!(asked.negated() instanceof Acl.Login login)) {
            return false;
        }
        JsonNode before = draft.keys.get("basic_auth");
        draft.basicAuth(login.userlist());
        return before == null || before.equals(draft.keys.get("basic_auth"));
    }

    private boolean strip(Line line) {
        draft.keys.put(STRIPPED, RequestRewriteRules.stripped(line).orElseThrow());
        return true;
    }

    private boolean header(Line line) {
        boolean request = line.word(0).equals("http-request");
        boolean removes = line.word(1).equals("del-header");
        String name = line.word(2);
        String value = line.word(3);
        if (line.words().size() != (removes ? 3 : 4) || (!removes && value.isEmpty())) {
            return false;
        }
        String key = request ? "request_headers" : "response_headers";
        forget(key, name);
        if (request && isSetByOurEdges(name + ": " + value)) {
            return true;
        }
        // Outrider's edges append the client's address to X-Forwarded-For, so setting it to that address equals
        // removing it.
        boolean replacesChain = request && (name + ": " + value).matches("(?i:X-Forwarded-For): %(\\[src]|ci)");
        if (!replacesChain && value.replace("%%", "").matches("(?s).*[%$].*")) {
            return false;
        }
        draft.header(key, name, replacesChain ? "" : value.replace("%%", "%"));
        if (line.word(1).equals("add-header")) {
            draft.notes.add(
                    line + " appended a value to the header " + name + ", but " + key + " overwrites that header");
        }
        // If a rule for a request header cannot be converted, the imported service refuses all clients, because a
        // client could forge that header.
        return !request || draft.keys.path(key).has(name);
    }

    /** Removes an earlier value of a header, in any case of its name, since the last rule for a header counts. */
    private void forget(String key, String name) {
        if (draft.keys.get(key) instanceof ObjectNode headers) {
            headers.properties().removeIf(header -> header.getKey().equalsIgnoreCase(name));
            if (headers.isEmpty()) {
                draft.keys.remove(key);
            }
        }
    }

    private boolean isSetByOurEdges(String header) {
        return header.matches(
                "(?i)X-Forwarded-(Proto: (" + (listener.tls() ? "https" : "http") + "|%\\[ssl_fc,iif\\(https,http\\)])"
                        + "|Port: (" + listener.port() + "|%\\[dst_port])|Host: %\\[(req\\.)?hdr\\(host\\)])");
    }
}
