package org.bolabaden.outrider.cli.importing.haproxy;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;

/**
 * Converts the servers of a backend of haproxy.cfg. A service has one check and one protocol, so its servers have to
 * agree. Pure.
 */
record ServerLineConverter(ImportedServiceDraft draft, boolean http) {
    private static final Pattern FLAGS = Pattern.compile(
            "(no-)?(check|check-ssl|check-send-proxy|ssl|backup|send-proxy|send-proxy-v2|tfo)|enabled|disabled|no-(sslv3|tlsv1\\d|tls-tickets)");
    private static final String NOTICEABLE =
            "maxconn|minconn|maxqueue|slowstart|sni|check-sni|ciphers|ciphersuites|ssl-m(in|ax)-ver";
    private static final Pattern WITH_VALUE = Pattern.compile(
            NOTICEABLE
                    + "|port|weight|verify|ca-file|verifyhost|alpn|proto|cookie|id|(fast|down)?inter|fall|rise|observe|error-limit"
                    + "|on-(error|marked-down|marked-up)|init-addr|resolvers|resolve-(prefer|opts)|pool-(max-conn|low-conn|purge-delay)");
    private static final List<String> AGREED = List.of(
            "port",
            "ssl",
            "check-ssl",
            "verify",
            "ca-file",
            "verifyhost",
            "alpn",
            "proto",
            "send-proxy",
            "send-proxy-v2");
    private static final Pattern ADDRESS = Pattern.compile("(?:ipv[46]@)?\\[?([\\w.:-]+)]?:([1-9][0-9]{0,4})");
    private static final int HIGHEST_PORT = 65_535;

    private record Server(Line line, LineOptions options) {}

    /** A {@code default-server} holds for the servers below it. */
    static void take(ProxySection section, UnimportedConfigLines lines, boolean http, ImportedServiceDraft draft) {
        List<String> defaults = new ArrayList<>();
        List<Server> servers = new ArrayList<>();
        for (Line line : lines.take(section.isBackend() ? "default-server .+|server .+" : "default-server .+")) {
            boolean server = line.word(0).equals("server");
            List<String> own = line.words().stream().skip(server ? 3 : 1).toList();
            LineOptions.of(own.stream(), FLAGS, WITH_VALUE)
                    .unknown()
                    .ifPresent(name -> draft.close(name + " in " + line));
            if (server) {
                servers.add(new Server(
                        line, LineOptions.of(Stream.concat(defaults.stream(), own.stream()), FLAGS, WITH_VALUE)));
            } else {
                defaults.addAll(own);
            }
        }
        new ServerLineConverter(draft, http).convert(servers);
    }

    private void convert(List<Server> all) {
        boolean weighted = all.stream().anyMatch(server -> server.options.has("weight"));
        List<Server> serving = new ArrayList<>();
        for (Server server : all) {
            // Backup servers are left out, since a spare database with traffic would be a second primary. They stay if
            // Outrider finds the primary.
            if (server.options.has("disabled") || (server.options.has("backup") && !draft.keys.has("primary"))) {
                draft.lacks("the server " + server.line.word(1) + ", which is backup or disabled");
            } else {
                serving.add(server);
                backend(server, weighted);
            }
        }
        for (String name : AGREED) {
            if (serving.stream()
                            .map(server -> server.options.has(name) + server.options.get(name))
                            .distinct()
                            .count()
                    > 1) {
                draft.closeBecause("its servers differ in '" + name + "', and a service has one setting for all");
            }
        }
        serving.stream().findFirst().ifPresent(first -> protocol(first.options));
    }

    private void backend(Server server, boolean weighted) {
        Optional<String> place = place(server.line.word(2))
                .map(address -> (!http && server.options.has("ssl") ? "https://" : "") + address);
        if (place.isEmpty()) {
            draft.close(server.line + ", whose address is not host:port");
        } else if (weighted) {
            draft.backend(
                    place.get(), TextNode.valueOf(server.options.get("weight")).asInt(1));
        } else {
            draft.backend(place.get());
        }
        server.options.values().keySet().stream()
                .filter(name -> name.matches(NOTICEABLE))
                .forEach(name -> draft.lacks(name + " (an option on its server lines)"));
    }

    private static Optional<String> place(String written) {
        Matcher address = ADDRESS.matcher(written);
        return address.matches() && Integer.parseInt(address.group(2)) <= HIGHEST_PORT
                ? HostPattern.parse(address.group(1))
                        .map(host -> (host.contains(":") ? "[" + host + "]" : host) + ":" + address.group(2))
                : Optional.empty();
    }

    private void protocol(LineOptions options) {
        boolean tls = options.has("ssl");
        boolean http2 =
                options.get("proto").equals("h2") || (tls && options.get("alpn").equals("h2"));
        if (http && (tls || http2)) {
            draft.keys.put("protocol", http2 ? (tls ? "h2" : "h2c") : "https");
        }
        if (!options.get("proto").matches(http ? "|h1|h2" : "")) {
            draft.close("the 'proto' option of its servers");
        }
        if (options.has("send-proxy") || options.has("send-proxy-v2")) {
            draft.keys.put("send_proxy", options.has("send-proxy-v2") ? "v2" : "v1");
        }
        if (options.has("port")) {
            draft.mapping("check").put("port", options.get("port"));
        }
        if (options.has("check-ssl") && (!tls || options.has("port"))) {
            draft.mapping("check").put("tls", true);
            if (http && !tls) {
                draft.keys.putIfAbsent("protocol", TextNode.valueOf("http"));
            }
        }
        if (tls || options.has("check-ssl")) {
            trust(options);
        }
    }

    private void trust(LineOptions options) {
        if (options.get("verify").equals("none")) {
            draft.mapping("tls").put("verify", false);
        } else if (options.get("ca-file").startsWith("/")) {
            draft.mapping("tls").put("ca", options.get("ca-file"));
        } else if (options.has("ca-file") && !options.get("ca-file").equals("@system-ca")) {
            draft.close("the 'ca-file' option of its servers; set tls.ca to the file's absolute path");
        }
        if (options.has("verifyhost")) {
            draft.mapping("tls").put("server_name", options.get("verifyhost"));
        }
    }
}
