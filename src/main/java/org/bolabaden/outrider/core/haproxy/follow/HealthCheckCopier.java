package org.bolabaden.outrider.core.haproxy.follow;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.HealthCheckParser;
import org.bolabaden.outrider.core.haproxy.cfg.HealthCheckConverter;
import org.bolabaden.outrider.core.haproxy.cfg.HealthCheckYamlBuilder;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ServerCheckOptions;
import org.bolabaden.outrider.core.haproxy.cfg.SupportedHealthChecks;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Copies one of the {@link SupportedHealthChecks} for each server that Outrider can reach as HAProxy's check does. Not
 * thread-safe.
 */
final class HealthCheckCopier {
    private final Draft draft = new Draft();
    private final Map<List<Object>, Optional<HealthCheckDefinition>> made = new HashMap<>();
    private final String httpVersion;
    // Such a line makes HAProxy connect without the server's TLS and PROXY protocol.
    private final boolean bareConnect;

    HealthCheckCopier(ProxySection check) {
        HealthCheckConverter.take(check, new UnimportedConfigLines(check), false, draft);
        bareConnect = check.lines().stream().anyMatch(line -> line.text().endsWith("-check connect"));
        httpVersion = check.lines().stream()
                .map(line -> line.word(0).equals("option") ? line.word(4) : line.after("ver"))
                .filter(word -> word.matches("HTTP/1\\.[01]"))
                .reduce("HTTP/1.0", (_, later) -> later);
    }

    /** Returns the copy for a server; empty if HAProxy's check only connects, or if the copy could differ. */
    Optional<HealthCheckDefinition> of(
            ServerState server, ServerCheckOptions options, HealthCheckDefinition.Schedule schedule) {
        if (!draft.whole || draft.check.path("type").asText().equals("tcp") || !connectsAlike(server, options)) {
            return Optional.empty();
        }
        String keys = keys(server, options).toString();
        return made.computeIfAbsent(
                List.of(keys, schedule),
                _ -> HealthCheckParser.parse(keys, schedule).map(this::literal));
    }

    private boolean connectsAlike(ServerState server, ServerCheckOptions options) {
        // Outrider sends a PROXY header only to the address and port of the clients' connections.
        boolean proxy = options.proxyProtocol() > 0
                && server.checkedWhereItServes()
                && otherAddress(server).isEmpty();
        // From 3.3 on, HAProxy may take the SNI from the Host header.
        boolean unknownSni = options.checksWithTls() && !options.has("check-sni") && draft.check.has("host");
        return options.understood()
                && options.has("ssl") == server.tls()
                && !options.has("no-check-ssl")
                && options.checksWithProxyProtocol() == proxy
                && !unknownSni
                && !(bareConnect && (proxy || options.checksWithTls()));
    }

    private static Optional<String> otherAddress(ServerState server) {
        return server.checkAddress()
                .filter(address -> !HostName.literal(address).equals(server.address()));
    }

    private ObjectNode keys(ServerState server, ServerCheckOptions options) {
        ObjectNode keys = draft.check.deepCopy().put("tls", options.checksWithTls());
        if (!server.checkedWhereItServes()) {
            keys.put("port", server.checkPort());
        }
        otherAddress(server).ifPresent(address -> keys.put("address", address));
        if (options.checksWithTls()) {
            options.value("check-sni").ifPresent(name -> keys.putObject("tls").put("server_name", name));
        }
        return keys;
    }

    private HealthCheckDefinition literal(HealthCheckDefinition check) {
        return check instanceof HealthCheckDefinition.Http http
                ? new HealthCheckDefinition.Http(
                        http.common(), http.request().literal(httpVersion), http.expect(), http.tls(), http.version())
                : check;
    }

    private static final class Draft implements HealthCheckYamlBuilder {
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
