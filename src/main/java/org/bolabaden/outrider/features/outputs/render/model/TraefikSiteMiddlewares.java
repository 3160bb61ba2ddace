package org.bolabaden.outrider.features.outputs.render.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/** Translates a {@link Site} into Traefik's middlewares, in the order in which a request passes them. Pure. */
final class TraefikSiteMiddlewares {
    /** The suffix of the name of the buffering middleware, which only requests that may be too large pass. */
    static final String SIZED = ":sized";
    /** The suffix of the name of the middleware that limits the rate. */
    static final String RATE = ":rate";

    private final Service service;
    private final List<SiteModel.Middleware> middlewares = new ArrayList<>();

    private TraefikSiteMiddlewares(Service service) {
        this.service = service;
    }

    static SiteModel.ForTraefik of(Service service, BasicAuthFile users, NodeSettings.Traefik traefik) {
        TraefikSiteMiddlewares builder = new TraefikSiteMiddlewares(service);
        Site.Access access = service.site().access();
        Site.Changes changes = service.site().changes();
        // The response headers come first, so that refusals and redirects get them too.
        builder.headers(":answers", "customResponseHeaders", changes.responseHeaders());
        if (!access.allowed().isEmpty()) {
            builder.add(":allowed", "ipAllowList", "sourceRange: " + list(access.allowed().stream()));
        }
        access.rate()
                .ifPresent(rate -> builder.add(
                        RATE,
                        "rateLimit",
                        "average: " + rate.requests() + ", burst: " + rate.requests() + ", period: \""
                                + rate.period().toSeconds() + "s\""));
        Redirect.of(service.site()).forEach(builder::redirect);
        access.users()
                .ifPresent(file -> builder.add(
                        ":login",
                        "basicAuth",
                        "realm: " + ProxyConfigQuoting.yaml(service.name().value()) + ", users: "
                                + list(logins(users))));
        access.forward().ifPresent(builder::forwardAuth);
        access.maxBody().ifPresent(bytes -> builder.add(SIZED, "buffering", "maxRequestBodyBytes: " + bytes));
        if (changes.stripPath()) {
            builder.add(
                    ":strip",
                    "stripPrefix",
                    "prefixes: "
                            + list(service.site().reach().paths().stream()
                                    .sorted(Comparator.comparingInt(String::length)
                                            .reversed())));
        }
        builder.headers(":requests", "customRequestHeaders", withoutOtherSpellings(changes.requestHeaders()));
        if (changes.compress()) {
            builder.add(":compress", "compress", "includedContentTypes: " + list(SiteModel.TEXTS.stream()));
        }
        return new SiteModel.ForTraefik(List.copyOf(builder.middlewares), builder.tls(traefik), builder.transport());
    }

    /** Returns the users for {@code basicAuth}. A file without logins gives one user whose hash matches no password. */
    private static Stream<String> logins(BasicAuthFile users) {
        return users.hashes().isEmpty()
                ? Stream.of("nobody:{SHA}!")
                : users.hashes().entrySet().stream().map(login -> login.getKey() + ":" + login.getValue());
    }

    /** Traefik removes the client's headers that the expression matches, and copies those of the server's response. */
    private void forwardAuth(Site.ForwardAuth auth) {
        String headers = auth.headers().isEmpty()
                ? ""
                : ", authResponseHeaders: " + list(auth.headers().stream()) + ", authResponseHeadersRegex: "
                        + ProxyConfigQuoting.yaml("(?i)" + SpoofableHeaderSpellings.regex(auth.headers()));
        add(
                ":forward",
                "forwardAuth",
                "address: " + ProxyConfigQuoting.yaml(auth.url().toString()) + headers);
    }

    /** Adds the other spellings of these headers without a value, so that Traefik removes them. */
    private static Map<String, String> withoutOtherSpellings(Map<String, String> headers) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        headers.keySet().stream().flatMap(SpoofableHeaderSpellings::others).forEach(other -> all.put(other, ""));
        return all;
    }

    private void add(String suffix, String type, String keys) {
        middlewares.add(new SiteModel.Middleware(service.name() + suffix, "{" + type + ": {" + keys + "}}"));
    }

    private void headers(String suffix, String key, Map<String, String> headers) {
        if (!headers.isEmpty()) {
            add(
                    suffix,
                    "headers",
                    key
                            + headers.entrySet().stream()
                                    .map(header -> ProxyConfigQuoting.yaml(header.getKey()) + ": "
                                            + ProxyConfigQuoting.yaml(header.getValue()))
                                    .collect(Collectors.joining(", ", ": {", "}")));
        }
    }

    private void redirect(Redirect one) {
        String host =
                one.host().isEmpty() ? "[^/]+" : "(?i:" + ProxyConfigQuoting.regex(one.host()) + ")[.]?(?::[0-9]+)?";
        String regex = "^(https?://" + host + ")" + ProxyConfigQuoting.regex(one.path())
                + (one.below() ? "([/?].*)?$" : "([?].*)?$");
        add(
                ":moved" + middlewares.size(),
                "redirectRegex",
                "regex: " + ProxyConfigQuoting.yaml(regex) + ", replacement: "
                        + ProxyConfigQuoting.yaml((one.staysAtTheHost() ? "${1}" : "") + one.to() + "${2}")
                        + ", permanent: true");
    }

    /**
     * Returns the keys of the routers' {@code tls}. A resolver finds the names in a rule itself but no patterns, so
     * these are listed as domains.
     */
    private String tls(NodeSettings.Traefik traefik) {
        Site.EntryPoint entryPoint = service.site().entryPoint();
        List<String> keys = new ArrayList<>();
        entryPoint.resolver().or(traefik::certificateResolver).ifPresent(resolver -> {
            keys.add("certResolver: " + ProxyConfigQuoting.yaml(resolver));
            List<String> names = service.hosts().stream()
                    .map(host -> host.text().replaceFirst("^[^.]*\\*[^.]*", "*"))
                    .filter(name -> name.lastIndexOf('*') <= 0 && name.contains("."))
                    .distinct()
                    .toList();
            if (names.stream().anyMatch(name -> name.startsWith("*"))) {
                keys.add(names.stream()
                        .map(name -> "{main: " + ProxyConfigQuoting.yaml(name) + "}")
                        .collect(Collectors.joining(", ", "domains: [", "]")));
            }
        });
        entryPoint.options().ifPresent(options -> keys.add("options: " + ProxyConfigQuoting.yaml(options)));
        return String.join(", ", keys);
    }

    private List<String> transport() {
        BackendProtocol protocol = service.protocol();
        if (service.site().timeout().isEmpty() && !protocol.tls() && protocol.verified()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("forwardingTimeouts: {dialTimeout: \"500ms\""
                + service.site()
                        .timeout()
                        .map(time -> ", responseHeaderTimeout: \"" + time.toMillis() + "ms\"")
                        .orElse("")
                + "}");
        if (!protocol.verified()) {
            lines.add("insecureSkipVerify: true");
        }
        if (!protocol.http2()) {
            lines.add("disableHTTP2: true");
        }
        return List.copyOf(lines);
    }

    private static String list(Stream<String> texts) {
        return texts.map(ProxyConfigQuoting::yaml).collect(Collectors.joining(", ", "[", "]"));
    }
}
