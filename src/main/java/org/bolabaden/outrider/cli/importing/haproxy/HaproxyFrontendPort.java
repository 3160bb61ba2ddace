package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * A port of a frontend of haproxy.cfg.
 *
 * @param line the first line that binds it
 * @param port 0 for a socket, a range of ports or a variable
 * @param everywhere whether it is bound at all addresses
 * @param draft the services.yaml keys and comments for every service that is imported from this port
 */
record HaproxyFrontendPort(
        ParsedProxySection frontend, Line line, int port, boolean tls, boolean everywhere, ImportedServiceDraft draft) {
    private static final Pattern FLAGS = Pattern.compile(
            "ssl|v4v6|v6only|tfo|defer-accept|transparent|allow-0rtt|prefer-client-ciphers|(no|force)-(sslv3|tlsv1\\d|tls-tickets)");
    private static final Pattern WITH_VALUE = Pattern.compile(
            "crt|alpn|npn|proto|ciphers|ciphersuites|curves|ecdhe|ssl-m(in|ax)-ver|name|id|backlog|maxconn|process|thread|verify|ca-file");
    private static final Pattern PORT = Pattern.compile(".*:([1-9][0-9]{0,4})");
    private static final Pattern EVERYWHERE = Pattern.compile("((ipv|quic)[46]@)?(\\*|0\\.0\\.0\\.0|::|\\[::])?:[^:]*");

    /** Returns the ports of a frontend. Several binds of one port are merged. */
    static List<HaproxyFrontendPort> of(ParsedProxySection frontend) {
        Map<List<Object>, HaproxyFrontendPort> listeners = new LinkedHashMap<>();
        for (Line line : frontend.binds()) {
            for (String address : line.word(1).split(",", -1)) {
                HaproxyFrontendPort listener = of(frontend, line, address);
                listeners.merge(List.of(listener.port, listener.tls), listener, HaproxyFrontendPort::with);
            }
        }
        listeners.values().stream()
                .filter(listener -> !listener.everywhere)
                .forEach(
                        listener -> listener.draft.closeBecause(
                                listener.line + " binds only " + listener.line.word(1)
                                        + ": set that address under 'haproxy:' in watcher.yaml, or list the permitted clients in 'allow'"));
        return List.copyOf(listeners.values());
    }

    private static HaproxyFrontendPort of(ParsedProxySection frontend, Line line, String address) {
        LineOptions options = LineOptions.of(line.words().stream().skip(2), FLAGS, WITH_VALUE);
        boolean http = frontend.section().isHttp();
        boolean tls = line.words().contains("ssl");
        ImportedServiceDraft draft = ImportedServiceDraft.part();
        options.unknown()
                .ifPresent(name -> draft.close(name + " in " + line
                        + (name.equals("accept-proxy")
                                ? ": see " + (http ? "haproxy.accept_proxy in watcher.yaml" : "accept_proxy")
                                : "")));
        if (!options.get("verify").matches("|none")) {
            draft.closeBecause(line + " asks for clients' certificates");
        }
        Matcher number = PORT.matcher(address);
        int port = number.matches() ? Integer.parseInt(number.group(1)) : 0;
        if (!http) {
            draft.keys.put("port", port);
        }
        if (!http && tls && options.has("crt")) {
            draft.keys.put("certificate", options.get("crt"));
        } else if (!http && tls) {
            draft.closeBecause(line + " terminates TLS: set 'certificate' to its PEM file");
        }
        return new HaproxyFrontendPort(
                frontend, line, port, tls, EVERYWHERE.matcher(address).matches(), draft);
    }

    private HaproxyFrontendPort with(HaproxyFrontendPort other) {
        draft.adopt(other.draft);
        return new HaproxyFrontendPort(frontend, line, port, tls, everywhere || other.everywhere, draft);
    }

    /** Returns true for port 80 without TLS, and for port 443 with it. */
    boolean isUsual() {
        return port == (tls ? 443 : 80);
    }
}
