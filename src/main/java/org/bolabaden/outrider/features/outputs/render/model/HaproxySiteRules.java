package org.bolabaden.outrider.features.outputs.render.model;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/** Translates a {@link Site} into HAProxy's rules, in the same order as {@link TraefikSiteMiddlewares} does. Pure. */
final class HaproxySiteRules {
    /** The action of the script that asks the server of {@code forward_auth}. */
    static final String FORWARD_AUTH = "http-request lua.outrider-auth ";

    /** The rule for a site whose access control HAProxy cannot enforce. */
    static final String CLOSED = "http-request deny deny_status 503 if TRUE";

    // This many bytes of a body fit into HAProxy's buffer beside any headers.
    private static final long COUNTED_BYTES = 4_096;

    private final Site site;
    private final String name;
    private final List<String> rules = new ArrayList<>();
    private final List<String> sections = new ArrayList<>();

    private HaproxySiteRules(Service service) {
        this.site = service.site();
        this.name = service.name().value();
    }

    static SiteModel.ForHaproxy of(Service service, BasicAuthFile users, String cookie) {
        HaproxySiteRules builder = new HaproxySiteRules(service);
        Site site = service.site();
        boolean http = service.section() == RegistrySection.HTTP;
        site.timeout().ifPresent(time -> builder.timeout(time, http));
        builder.allow(http ? "http-request deny" : "tcp-request content reject");
        if (site.entryPoint().options().isPresent()) {
            // HAProxy refuses a site with Traefik's TLS options, since these may ask for a client certificate.
            builder.rules.add(CLOSED);
        }
        site.access().rate().ifPresent(builder::limit);
        Redirect.of(site).forEach(builder::redirect);
        site.access().users().ifPresent(file -> builder.basicAuth(users));
        site.access().forward().ifPresent(builder::forwardAuth);
        site.access().maxBody().ifPresent(builder::bound);
        builder.change();
        site.errorPages().forEach(builder::errorPage);
        if (!cookie.isEmpty()) {
            builder.rules.add("cookie " + cookie + " insert indirect nocache httponly");
        }
        String options = switch (service.protocol().proxyProtocol()) {
            case 1 -> " send-proxy";
            case 2 -> " send-proxy-v2";
            default -> "";
        };
        return new SiteModel.ForHaproxy(
                List.copyOf(builder.rules),
                List.copyOf(builder.sections),
                (options.isEmpty() ? "" : options + " check-send-proxy")
                        + site.maxSessions().map(max -> " maxconn " + max).orElse(""),
                site.entryPoint().certificate().map(Path::toString).orElse(""),
                site.entryPoint().proxies(),
                site.timeout().map(Duration::toMillis).orElse(0L));
    }

    private void timeout(Duration time, boolean http) {
        rules.add("timeout server " + time.toMillis() + "ms");
        // A shorter timeout does not apply to WebSockets, which keep their limit of an hour.
        if (!http || time.toHours() > 0) {
            rules.add("timeout tunnel " + time.toMillis() + "ms");
        }
    }

    private void errorPage(Path page) {
        String file = String.valueOf(page.getFileName());
        rules.add("http-error status " + file.substring(0, 3)
                + (file.endsWith(".http") ? " errorfile " : " content-type 'text/html; charset=utf-8' file ")
                + ProxyConfigQuoting.haproxy(page.toString()));
    }

    private void allow(String refusal) {
        site.access().allowed().forEach(range -> rules.add("acl allowed src " + range));
        if (!site.access().allowed().isEmpty()) {
            rules.add(refusal + " if !allowed");
        }
    }

    /** Adds the rate limit. Refused requests are not counted, so a client that asks too often still gets its share. */
    private void limit(Site.Rate rate) {
        long seconds = rate.period().toSeconds();
        sections.add("backend " + name + ":rate from outrider:http\n  stick-table type ipv6 size 100k expire "
                + 2 * seconds + "s store gpc0,gpc0_rate(" + seconds + "s)");
        rules.add("http-request track-sc0 src table " + name + ":rate");
        rules.add("http-request deny deny_status 429 if { sc_gpc0_rate(0) ge " + rate.requests() + " }");
        rules.add("http-request sc-inc-gpc0(0)");
    }

    private void redirect(Redirect one) {
        String when = one.host().isEmpty()
                ? "{ path -m reg "
                        + ProxyConfigQuoting.haproxy(
                                "^" + ProxyConfigQuoting.regex(one.path()) + (one.below() ? "(/|$)" : "$"))
                        + " }"
                : "{ var(txn.host) -m str " + one.host() + " }";
        // Redirect to a full URL even within the same host: a browser would take a bare path that begins with two
        // slashes for another host.
        String to =
                ProxyConfigQuoting.haproxy((one.staysAtTheHost() ? "%[ssl_fc,iif(https,http)]://%[req.fhdr(host)]" : "")
                        + one.to().replace("%", "%%") + "%[pathq,bytes("
                        + one.path().length() + ")]");
        rules.add("http-request redirect code 301 location " + to + " if METH_GET " + when);
        rules.add("http-request redirect code 308 location " + to + " if " + when);
    }

    private void basicAuth(BasicAuthFile users) {
        StringBuilder list = new StringBuilder("userlist outrider:" + name);
        users.hashes()
                .forEach((user, hash) -> list.append("\n  user ")
                        .append(ProxyConfigQuoting.haproxy(user))
                        .append(" password ")
                        .append(ProxyConfigQuoting.haproxy(hash)));
        sections.add(list.toString());
        rules.add("http-request auth realm " + name + " if !{ http_auth(outrider:" + name + ") }");
    }

    private void forwardAuth(Site.ForwardAuth auth) {
        remove(auth.headers());
        rules.add(FORWARD_AUTH + ProxyConfigQuoting.haproxy(auth.url().toString()) + " ,"
                + String.join(",", auth.headers()));
        rules.add("http-request use-service lua.outrider-refusal if { var(txn.refused) -m bool }");
        // HAProxy goes on after a script has failed, so a request without the script's approval is denied.
        rules.add("http-request deny deny_status 500 if !{ var(txn.admitted) -m bool }");
    }

    /**
     * Adds HAProxy rules that delete these headers from a client's request, including variants such as
     * {@code Remote_User} for {@code Remote-User}.
     */
    private void remove(Collection<String> headers) {
        headers.forEach(header -> rules.add("http-request del-header "
                + ProxyConfigQuoting.haproxy(SpoofableHeaderSpellings.regex(List.of(header))) + " -m reg"));
    }

    /**
     * Adds the limit on a body's size. HAProxy cannot count a body as it passes, so a longer body must have a
     * Content-Length.
     */
    private void bound(long bytes) {
        long counted = Math.min(bytes + 1, COUNTED_BYTES);
        rules.add("acl sized req.hdr(content-length) -m found");
        rules.add("http-request deny deny_status 413 if { req.hdr_val(content-length) gt " + bytes + " }");
        rules.add("http-request wait-for-body time 10s at-least " + counted + " if !sized");
        rules.add("http-request return status 411 if !sized { req.body_len ge " + counted + " }");
    }

    private void change() {
        Site.Changes changes = site.changes();
        if (changes.stripPath()) {
            for (String path : site.reach().paths().stream()
                    .sorted(Comparator.comparingInt(String::length))
                    .toList()) {
                rules.add("http-request set-header X-Forwarded-Prefix " + path + " if { var(txn.path) -m beg " + path
                        + "/ }");
            }
            rules.add("http-request replace-path "
                    + ProxyConfigQuoting.haproxy("^/+("
                            + site.reach().paths().stream()
                                    .sorted(Comparator.comparingInt(String::length)
                                            .reversed())
                                    .map(path -> ProxyConfigQuoting.regex(path.substring(1)))
                                    .collect(Collectors.joining("|"))
                            + ")(/|$)(.*)")
                    + " '/\\3'");
        }
        remove(changes.requestHeaders().keySet());
        changes.requestHeaders().entrySet().stream()
                .filter(header -> !header.getValue().isEmpty())
                .forEach(header -> rules.add(header("http-request", header.getKey(), header.getValue())));
        changes.responseHeaders().forEach((header, value) -> rules.add(header("http-after-response", header, value)));
        if (changes.compress()) {
            rules.add("compression algo gzip");
            rules.add("compression type " + String.join(" ", SiteModel.TEXTS));
        }
    }

    private static String header(String when, String name, String value) {
        return when
                + (value.isEmpty()
                        ? " del-header " + name
                        : " set-header " + name + " " + ProxyConfigQuoting.haproxy(value.replace("%", "%%")));
    }
}
