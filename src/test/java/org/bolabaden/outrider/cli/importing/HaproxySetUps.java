package org.bolabaden.outrider.cli.importing;

import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.oracle.Dice;

/**
 * Generates files for HAProxy from few hosts and paths, so that their rules overlap and their order matters.
 * {@link HaproxyComparison} fills in what stands in double braces.
 */
final class HaproxySetUps {
    private static final List<String> BACKENDS = List.of("shop", "blog", "api", "admin");
    private static final String OFFICE = "{ src 127.0.1.0/24 }";
    private static final String LAN = "{ src 127.0.1.0/24 127.0.2.2 }";

    private final Dice dice;
    private final StringBuilder text = new StringBuilder();
    private int acls;
    private boolean rulesInDefaults;

    private HaproxySetUps(long seed) {
        dice = new Dice(seed);
    }

    static String of(long seed) {
        HaproxySetUps file = new HaproxySetUps(seed);
        file.write();
        return file.text.toString();
    }

    private void write() {
        text.append("userlist staff\n  user ann insecure-password password\ndefaults common\n  mode http\n");
        line("timeout connect 20s");
        line("timeout server " + dice.pick("30000", "15min", "1h", "45s"));
        rulesInDefaults = dice.chance(8);
        maybe(rulesInDefaults ? 100 : 0, () -> "http-request deny unless " + LAN);
        maybe(20, () -> "default_backend " + dice.pick(BACKENDS));
        String secure = "bind :443 ssl crt {{certificate}}";
        switch (dice.between(1, 5)) {
            case 1, 2 -> frontend("web", "bind :80");
            case 3 -> frontend("web", "bind *:80\n  " + secure);
            case 4 -> {
                frontend("plain", "bind :80");
                frontend("secure", secure);
            }
            default -> {
                frontend("secure", secure);
                text.append("frontend plain\n  bind :80\n  redirect scheme https code 301\n");
            }
        }
        // A frontend and its backend cannot share defaults that have rules.
        text.append("defaults\n  mode http\n  timeout connect 20s\n");
        BACKENDS.forEach(this::backend);
        text.append("backend nobody\n")
                .append(dice.pick("", "  http-request deny\n", "  http-request return status 403\n"));
        if (dice.chance(30)) {
            streams();
        }
    }

    private void frontend(String name, String binds) {
        // A listen section cannot inherit rules.
        boolean listen = dice.chance(15) && !rulesInDefaults;
        text.append(listen ? "listen " : "frontend ")
                .append(name)
                .append("\n  ")
                .append(binds)
                .append('\n');
        for (int left = dice.between(1, 6); left > 0; left--) {
            line(dice.chance(65) ? "use_backend " + target() + " " + condition() : rule());
        }
        maybe(60, () -> "default_backend " + target());
        if (listen) {
            line("server one {{http:" + name + "}}");
        }
    }

    private String target() {
        return dice.chance(10) ? "nobody" : dice.pick(BACKENDS);
    }

    private void backend(String name) {
        text.append("backend ").append(name).append('\n');
        maybe(35, this::rule);
        maybe(12, this::rule);
        maybe(
                name.equals("api") ? 40 : 0,
                () -> "http-request "
                        + dice.pick(
                                "replace-path ^/api(/|$)(.*) /\\2",
                                "replace-path /api/(.*) /\\1",
                                "set-path %[path,regsub(^/api/,/)]",
                                "set-path /v2%[path]"));
        maybe(3, () -> "disabled");
        line(dice.chance(85) ? "server one {{http:" + name + "}}" : "server one {{tls:" + name + "}} ssl verify none");
        maybe(10, () -> "server spare {{http:spare}} " + dice.pick("backup", "disabled"));
    }

    private String rule() {
        return switch (dice.between(1, 16)) {
            case 1 -> "http-request deny " + condition();
            case 2 -> "http-request deny unless " + dice.pick(OFFICE, LAN, OFFICE + " || { src 127.0.2.2 }");
            case 3, 4 -> "http-request deny if " + place() + " !" + named(dice.pick(OFFICE, LAN));
            case 5 -> "http-request auth realm staff unless " + named("{ http_auth(staff) }");
            case 6 -> "http-request auth if " + place() + " !{ http_auth(staff) }";
            case 7 -> "http-request allow " + condition();
            case 8 ->
                "http-request allow if " + OFFICE + "\n  http-request "
                        + dice.pick("deny", "deny if " + place(), "auth unless { http_auth(staff) }");
            case 9 ->
                dice.pick("http-request ", "") + "redirect scheme https "
                        + dice.pick("unless { ssl_fc }", "if !{ ssl_fc } " + place());
            case 10 ->
                dice.pick(
                                "http-request redirect location /moved ",
                                "redirect prefix https://else.example.com code 301 ",
                                "http-request return status 200 ")
                        + condition();
            case 11 ->
                "http-request set-header X-Tag t" + dice.between(1, 9) + (dice.chance(50) ? "" : " " + condition());
            case 12 ->
                "http-request "
                        + dice.pick(
                                "del-header X-Role",
                                "del-header x-tag",
                                "set-header X-Role %[src]",
                                "add-header X-Role guest",
                                "del-header X-Role " + condition());
            case 13 ->
                dice.pick("http-response", "http-after-response")
                        + dice.pick(
                                " set-header X-Tag r" + dice.between(1, 9),
                                " del-header Server",
                                " set-header X-Tag tls if { ssl_fc }");
            case 14 ->
                "tcp-request content "
                        + dice.pick(
                                "reject unless " + LAN,
                                "reject if " + OFFICE,
                                "accept if " + OFFICE + "\n  tcp-request content reject");
            case 15 ->
                dice.pick(
                        "stats uri /admin",
                        "stats uri /health?stats",
                        "http-request set-header Host inner.example.org");
            default -> "http-request deny if " + place();
        };
    }

    private String condition() {
        return switch (dice.between(1, 14)) {
            case 1 -> "unless " + place();
            case 2 -> "if " + place() + dice.pick(" || ", " or ") + place();
            case 3 -> "if " + host() + " ! " + path();
            case 4 -> "if " + place() + " " + dice.pick(OFFICE, "!" + OFFICE, "{ ssl_fc }", LAN);
            case 5 ->
                "if " + host() + " "
                        + dice.pick(
                                "METH_POST", "{ path_end .php }", "{ hdr(x-role) -m found }", "{ path_reg ^/a.*/v1 }");
            default -> "if " + place();
        };
    }

    private String place() {
        int kind = dice.between(1, 10);
        return kind <= 5 ? host() : kind <= 7 ? path() : host() + " " + path();
    }

    private String host() {
        String name = dice.pick("shop.example.org", "blog.example.org", "example.org", "shop.example.net");
        return named("{ "
                + (dice.chance(75)
                        ? dice.pick("hdr(host) -i ", "req.hdr(Host),lower -m str ", "hdr(host) blog.example.org ")
                                + name
                        : dice.pick(
                                "hdr_end(host) -i .example.org",
                                "hdr(host) -m end example.org",
                                "hdr_dom(host) -i " + name,
                                "hdr_beg(host) shop.",
                                "hdr_sub(host) blog",
                                "ssl_fc_sni " + name))
                + " }");
    }

    private String path() {
        return named("{ "
                + dice.pick(
                        "path_beg /api",
                        "path_beg /api/",
                        "path_beg /api/v1/",
                        "path_beg /admin",
                        "path_beg /admin/",
                        "path -m beg /admin/ /api/",
                        "path_beg -i /admin/",
                        "path /health",
                        "path /",
                        "path /admin /api/")
                + " }");
    }

    /** Gives some tests a name, as most files do. */
    private String named(String test) {
        if (dice.chance(50)) {
            return test;
        }
        line("acl a" + ++acls + " " + test.substring(2, test.length() - 2));
        return "a" + acls;
    }

    private void streams() {
        text.append("defaults\n  mode tcp\n  timeout connect 20s\nfrontend streams\n  bind :{{tcp}}\n");
        line("tcp-request inspect-delay 20s");
        maybe(20, () -> "tcp-request connection reject " + dice.pick("unless " + LAN, "if " + OFFICE));
        maybe(
                30,
                () -> "tcp-request content reject if { req.ssl_sni -i blog.example.org }"
                        + dice.pick("", " !" + OFFICE));
        line("tcp-request content accept if { req_ssl_hello_type 1 }");
        for (int left = dice.between(1, 3); left > 0; left--) {
            line("use_backend " + dice.pick("mail", "chat") + " if { req.ssl_sni "
                    + dice.pick("-i shop.example.org", "blog.example.org example.org", "-m end .example.org") + " }"
                    + dice.pick("", "", " " + OFFICE));
        }
        maybe(50, () -> "default_backend " + dice.pick("mail", "chat"));
        text.append("backend mail\n  server one {{tls:mail}}\nbackend chat\n  server one {{tls:chat}}\n");
        maybe(30, () -> "tcp-request content reject unless " + LAN);
    }

    private void maybe(int percent, Supplier<String> line) {
        if (dice.chance(percent)) {
            line(line.get());
        }
    }

    private void line(String line) {
        text.append("  ").append(line).append('\n');
    }
}
