package org.bolabaden.outrider.core.config.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Writes what the edge does for a random service, with the texts and numbers that are apt to break something. */
final class SiteWriter {
    private final Random random;
    private final List<String> lines = new ArrayList<>();
    private int number;

    SiteWriter(long seed) {
        random = new Random(~seed * 0x9E3779B97F4A7C15L);
    }

    /** Keys that go with what the service has already, of which that is the text. */
    List<String> keys(boolean http, String written) {
        lines.clear();
        number++;
        if (random.nextBoolean()) {
            return List.of();
        }
        boolean cached = written.contains("    cache:");
        maybe(true, "timeout", "1s", "90s", "24d");
        maybe(!cached, "allow", "[10.8.0.7/24]", "['::1', '2001:db8::/32', 0.0.0.0/0, '::ffff:10.0.0.1']");
        maybe(!written.contains("primary") && !written.contains("sentinel"), "send_proxy", "v1", "v2");
        maybe(!written.contains("primary") && !written.contains("sentinel"), "max_sessions", "1", "1000000");
        maybe(!written.contains("tls:"), "tls", "{verify: false}");
        if (http) {
            http(cached, written.contains("url:"));
        } else {
            maybe(true, "sni", "[a.example.org, '*.Example.org']", "['*']");
            maybe(true, "certificate", "both.pem");
            maybe(true, "public", "true");
            maybe(true, "accept_proxy", "[10.0.0.0/8, '::1']");
        }
        return List.copyOf(lines);
    }

    private void http(boolean cached, boolean byUrl) {
        boolean paths =
                maybe(true, "paths", "[/p" + number + "]", "['/p" + number + "/a+b.c/', '/p1/~@:=" + number + "']");
        if (!maybe(paths, "strip_path", "true") && paths && random.nextBoolean()) {
            lines.add(lines.removeLast().replaceFirst("('?])$", "\\$$1"));
        }
        maybe(true, "error_pages", "[503.html]");
        boolean hosts = maybe(
                true,
                "hosts",
                paths ? "[shared.test, '*.test', '*']" : "['*.s" + number + ".test', 'pr-*.*.s" + number + ".test']");
        maybe(!cached, "basic_auth", "users");
        maybe(
                !cached,
                "forward_auth",
                "\"http://127.0.0.1:9/a?rd=it's%20$HOME&b=(c)\"",
                "{url: 'https://[::1]', headers: [Remote-User, '0']}");
        maybe(true, "rate_limit", "1/s", "9999999/24h");
        maybe(true, "max_body", "1kB", "999MB", "100GB");
        for (String key : List.of("request_headers", "response_headers")) {
            maybe(true, key, "{X-A: '%[src] {{x}} $HOME \\ \" '' # if', Server: ''}", "{if: unless, '0': 'true'}");
        }
        maybe(true, "compress", "true");
        maybe(
                true,
                "redirects",
                "{/: /a%20b, '/a+/*': 'https://example.org:8443/'}",
                "{old" + number + ".test: 'http://a'}");
        maybe(!byUrl, "sticky", "true");
        maybe(true, "protocol", "http", "https", "h2c", "h2");
        maybe(true, "https", "{required: false}", hosts || cached ? "{resolver: le}" : "{options: default}");
    }

    private boolean maybe(boolean possible, String key, String... values) {
        return possible && random.nextInt(3) == 0 && lines.add(key + ": " + values[random.nextInt(values.length)]);
    }
}
