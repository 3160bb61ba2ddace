package org.bolabaden.outrider.importing;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.HostPattern;

/**
 * Says the lines of a section of haproxy.cfg by keys of services.yaml, and notes each that has none.
 *
 * @param draft that gets the keys
 */
record HaproxyKeys(ProxySection section, ServiceDraft draft) {
    // What is read elsewhere, or what the built-in templates have in their own way.
    private static final Pattern SETTLED = Pattern.compile(
            "(?i)(mode|acl|use_backend|default_backend|default-server|log|retries|description|balance roundrobin|compression type"
                    + "|timeout (connect|client|queue|check|http-request|http-keep-alive|client-fin)|option (httplog|tcplog|dontlognull|forwardfor|redispatch|tcpka|http-keep-alive|http-server-close)"
                    + "|tcp-request inspect-delay|tcp-request content accept|(http-request )?redirect scheme https|http-request (set|add)-header X-Forwarded-(Proto|Port|Host|For))( .*)?");
    private static final Pattern GUARD = Pattern.compile(
            "((http|tcp)-request|block|reqi?(deny|tarpit)|filter|\\.if) (?!(set|add|del|replace|track)-|capture|cache-use|redirect (location|prefix|code \\d+ \\w+) \\S+( code \\d+)?( if [^!]*)?$).*");
    private static final Pattern LOCAL = Pattern.compile("(ipv[46]@)?(127\\.|localhost:|\\[?::1]?:|/|unix@|abns@).*");
    private static final Pattern SERVER_WORDS = Pattern.compile(
            "(?<=^| )((cookie|port|weight|verify|ca-file|verifyhost|alpn|proto|inter|fall|rise|init-addr|resolvers) \\S+|check(-ssl|-send-proxy)?|ssl|send-proxy(-v2)?)(?= |$)");

    /** Of a frontend, a backend, or what is both. */
    void say() {
        for (ProxySection.Line line : section.lines()) {
            String text = String.join(" ", line.words());
            if (SETTLED.matcher(text).matches()
                    || isForOthers(line)
                    || (line.condition().isEmpty() ? always(line) : guard(line))) {
                continue;
            }
            if (GUARD.matcher(text).matches()) {
                draft.close(line.toString());
            } else {
                draft.lacks(line.toString());
            }
        }
    }

    private boolean isForOthers(ProxySection.Line line) {
        try {
            return new AclReader(section)
                    .reach(line.condition()).hosts().stream()
                            .noneMatch(host -> draft.reach.hosts().stream()
                                    .anyMatch(own -> new HostPattern(own).overlaps(new HostPattern(host))));
        } catch (IllegalArgumentException notByHost) {
            return false;
        }
    }

    private boolean always(ProxySection.Line line) {
        String two = line.word(0) + " " + line.word(1);
        switch (line.word(0).matches("bind|server|cookie") ? line.word(0) : two) {
            case "bind" -> bind(line);
            case "server" -> server(line);
            case "cookie" -> draft.keys.put("sticky", true);
            case "balance leastconn" -> draft.keys.put("balance", "leastconn");
            case "compression algo" -> {
                if (!draft.isTcp()) {
                    draft.keys.put("compress", true);
                }
            }
            case "timeout server" ->
                draft.keys.put("timeout", line.word(2).matches("[0-9]+") ? line.word(2) + "ms" : line.word(2));
            case "option httpchk", "http-check send" -> check(line);
            case "http-check expect" -> {
                return expect(line);
            }
            case "http-request replace-path" -> {
                return strip(line);
            }
            default -> {
                return two.matches("http-(request|response|after-response) (set|add|del)-header") && header(line);
            }
        }
        return true;
    }

    private boolean guard(ProxySection.Line line) {
        List<String> passing = new AclReader(section)
                .unless(line.condition()).stream()
                        .map(test -> String.join(" ", test))
                        .toList();
        if (line.begins("http-request auth")
                && passing.size() == 1
                && passing.getFirst().matches("http_auth\\([^)]+\\)")
                && !draft.keys.has("basic_auth")) {
            draft.login(passing.getFirst().replaceAll("^http_auth\\(|\\)$", ""));
            return true;
        }
        boolean refuses = line.begins("http-request deny")
                || (line.begins("tcp-request") && line.word(2).equals("reject"));
        boolean byAddress = refuses
                && !passing.isEmpty()
                && passing.stream().allMatch(test -> test.matches("src [0-9a-fA-F:./ ]+"))
                && !draft.keys.has("allow");
        if (byAddress) {
            draft.list(
                    "allow",
                    passing.stream()
                            .flatMap(test -> Stream.of(test.split(" ")).skip(1))
                            .toList());
        }
        return byAddress;
    }

    private boolean header(ProxySection.Line line) {
        boolean fixed = !line.word(3).replace("%%", "").matches(".*[%$].*");
        if (fixed) {
            draft.header(
                    line.begins("http-request") ? "request_headers" : "response_headers",
                    line.word(2),
                    line.word(3).replace("%%", "%"));
        }
        return fixed;
    }

    private boolean strip(ProxySection.Line line) {
        boolean own = draft.reach.paths().size() == 1
                && line.word(3).matches("/\\\\?[12]")
                && line.word(2)
                        .matches("\\^?" + Pattern.quote(draft.reach.paths().getFirst())
                                + "(/\\??|\\(/\\)\\?|\\(/\\|\\$\\))\\(\\.\\*\\)\\$?");
        if (own) {
            draft.keys.put("strip_path", true);
        }
        return own;
    }

    private void check(ProxySection.Line line) {
        if (draft.isTcp()) {
            draft.mapping("check").put("type", "http");
        }
        line.words().stream()
                .filter(word -> word.startsWith("/"))
                .findFirst()
                .ifPresent(path -> draft.mapping("check").put("path", path));
        line.words().stream()
                .filter(word -> word.matches("HEAD|OPTIONS|POST"))
                .findFirst()
                .ifPresent(method -> draft.mapping("check").put("method", method));
    }

    private boolean expect(ProxySection.Line line) {
        boolean known = line.word(2).matches("status|string");
        if (known) {
            draft.mapping("check")
                    .withObjectProperty("expect")
                    .put(line.word(2).equals("status") ? "status" : "body", line.word(3));
        }
        return known;
    }

    private void bind(ProxySection.Line line) {
        if (line.after("verify").matches("required|optional")) {
            draft.close(line + " asks for clients' certificates");
        }
        String port = line.word(1).replaceFirst(".*:", "");
        if (!draft.isTcp() && port.matches("(?!(80|443)$)[0-9]+")) {
            // This also keeps the servers behind two ports out of one pool.
            draft.notes.add("it was at port " + port + ": all http services share haproxy.http_bind and https_bind");
        }
        if (section.all("bind").stream()
                .allMatch(one -> LOCAL.matcher(one.word(1)).matches())) {
            draft.close("it was bound at " + line.word(1) + ", for this host alone");
        } else if (!line.word(1).matches("(\\*|0\\.0\\.0\\.0|::|\\[::])?:.*")) {
            draft.notes.add(
                    "it was bound at " + line.word(1) + " alone: set that under haproxy in watcher.yaml, or use allow");
        }
        if (line.words().contains("accept-proxy")) {
            draft.notes.add("name who comes with the PROXY protocol: "
                    + (draft.isTcp() ? "accept_proxy" : "haproxy.accept_proxy in watcher.yaml"));
        }
        if (draft.isTcp()) {
            if (draft.keys.has("port") && !draft.keys.path("port").asText().equals(port)) {
                draft.lacks(line.toString());
                return;
            }
            draft.keys.put("port", port);
            if (line.words().contains("ssl")) {
                draft.keys.put("certificate", line.after("crt"));
            }
        }
    }

    /** A service has one check: so its servers have to agree. */
    private void checkPort(ProxySection.Line server) {
        String port = checkPortOf(server);
        if (port.isEmpty()) {
            return;
        }
        if (section.all("server").stream().map(this::checkPortOf).allMatch(port::equals)) {
            draft.mapping("check").put("port", port);
        } else {
            draft.lacks("the check at port " + port + " of the server " + server.word(1));
        }
    }

    private String checkPortOf(ProxySection.Line server) {
        return Stream.concat(Stream.of(server), section.all("default-server").reversed().stream())
                .map(line -> line.after("port"))
                .filter(port -> port.matches("[0-9]+"))
                .findFirst()
                .orElse("");
    }

    private void server(ProxySection.Line own) {
        List<String> options = Stream.concat(
                        own.words().stream().skip(3),
                        section.all("default-server").stream()
                                .flatMap(line -> line.words().stream().skip(1)))
                .toList();
        ProxySection.Line line = new ProxySection.Line(own.number(), options);
        boolean tls = options.contains("ssl");
        String place = (tls && draft.isTcp() ? "https://" : "") + own.word(2);
        // Given traffic, a spare database would be a second primary.
        if (options.contains("backup") || options.contains("disabled")) {
            draft.lacks("the server " + own.word(1) + ", which is backup or disabled");
            return;
        }
        if (section.all("server").stream().anyMatch(one -> one.words().contains("weight"))) {
            draft.backend(place, TextNode.valueOf(line.after("weight")).asInt(1));
        } else {
            draft.backend(place);
        }
        checkPort(own);
        boolean http2 = line.after("proto").equals("h2") || line.after("alpn").equals("h2");
        if (!draft.isTcp() && (tls || http2)) {
            draft.keys.put("protocol", http2 ? (tls ? "h2" : "h2c") : "https");
        }
        if (line.after("verify").equals("none")) {
            draft.mapping("tls").put("verify", false);
        } else if (line.after("ca-file").startsWith("/")) {
            draft.mapping("tls").put("ca", line.after("ca-file"));
        }
        if (options.contains("verifyhost")) {
            draft.mapping("tls").put("server_name", line.after("verifyhost"));
        }
        if (options.contains("send-proxy") || options.contains("send-proxy-v2")) {
            draft.keys.put("send_proxy", options.contains("send-proxy") ? "v1" : "v2");
        }
        String rest = SERVER_WORDS
                .matcher(String.join(" ", options))
                .replaceAll("")
                .strip()
                .replaceAll(" +", " ");
        if (!rest.isEmpty()) {
            draft.lacks(rest + " of its servers");
        }
    }
}
