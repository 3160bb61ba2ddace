package org.bolabaden.outrider.core.config.load.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.HeadersSchema;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.TraefikNameSchemas;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DictionarySchema;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/** Describes the keys of a service that say what the proxy does for it. */
public final class SiteSchema {
    /** A host name, or a pattern with wildcards. */
    static final ScalarSchema<String> HOST = ScalarSchema.text(
                    "the name of an http service",
                    "a host name such as bolabaden.org",
                    HostPattern::parse,
                    schema -> schema.put(
                            "pattern",
                            "^[*A-Za-z0-9\\u0080-\\uffff]([*A-Za-z0-9._\\u0080-\\uffff-]{0,251}[*A-Za-z0-9_\\u0080-\\uffff])?\\.?$"))
            .onlyIf(name -> Character.isLetterOrDigit(HostPattern.sample(name).charAt(0)) && name.indexOf(':') < 0);

    // A path may have no character that a URL encodes or that is syntax in a proxy's configuration, and no segment of
    // only dots.
    private static final String PATH = "(?!.*//)(?!.*/\\.+(/|$))/[A-Za-z0-9._~@:=+/-]{0,255}";
    // Each name costs several lines of haproxy.cfg, which HAProxy evaluates for every request.
    static final int MAX_HOSTS = 1_000;

    private static final Schema<List<ValueWithPosition<String>>> SOME_HOSTS =
            new ListSchema<>(HOST.located(), 1, MAX_HOSTS, "a list of at least one host name");

    static final Key<List<ValueWithPosition<String>>> HOSTS = Key.optional(
            "hosts", SOME_HOSTS, "The host names that the service matches. Default: the service's own name.");
    static final Key<List<ValueWithPosition<String>>> SNI = Key.optional(
            "sni",
            SOME_HOSTS,
            "The TLS server names (SNI) that this service matches, if several services share" + " its port.");
    static final Key<List<String>> PATHS = Key.optional(
            "paths",
            new ListSchema<>(
                    ScalarSchemas.matching(
                                    "a request path",
                                    "a path such as /api, which is a prefix, or /api$, which is exact, made of"
                                            + " letters, digits and . _ ~ @ : = + -",
                                    "(?!.*/\\.+[$])" + PATH + "[$]?")
                            .map(path -> path.replaceFirst("/([$]?)$", "$1")),
                    1,
                    "a list of at least one path, such as [/api]"),
            "The path prefixes that the service matches. A path that ends with $ must match exactly. Default: all.");
    private static final Key<Boolean> STRIP_PATH =
            ScalarSchemas.flag("strip_path", false, "Remove the matched path, so that the backend gets /api/x as /x.");

    private static final Schema<Map<String, String>> HEADERS = HeadersSchema.byName(new DictionarySchema<>(
            ScalarSchemas.matching(
                            "the name of a header to set",
                            "1 to 64 letters, digits and hyphens, and not Connection, Content-Length or Transfer-Encoding",
                            HeadersSchema.NAME)
                    .onlyIf(name -> !name.matches("(?i)connection|content-length|transfer-encoding")),
            ScalarSchemas.matching(
                            "the value of a header",
                            "up to 4096 visible ASCII characters and spaces, or \"\" to remove the header",
                            "[\\x20-\\x7e]{0,4096}")
                    .onlyIf(value -> !value.contains("${"))
                    .map(String::strip)
                    .neverShown(),
            "a mapping of header names to values"));
    private static final Key<Map<String, String>> REQUEST_HEADERS = Key.optional(
            "request_headers",
            HEADERS,
            "Headers to set in each request to the backend. The value \"\" removes a header.");
    private static final Key<Map<String, String>> RESPONSE_HEADERS = Key.optional(
            "response_headers",
            HEADERS,
            "Headers to set in each response to a client. The value \"\" removes a" + " header.");
    private static final Key<Boolean> COMPRESS = ScalarSchemas.flag("compress", false, "Compress text responses.");
    static final Key<Map<String, String>> REDIRECTS = Key.optional(
            "redirects",
            HeadersSchema.byName(new DictionarySchema<>(
                    ScalarSchema.text(
                            "a redirect source",
                            "a host name, a path, or a path that ends with /*",
                            SiteSchema::redirected,
                            schema -> schema.put("minLength", 1)),
                    ScalarSchemas.matching(
                            "a redirect target",
                            "a URL or a path, without a query",
                            "https?://[A-Za-z0-9._-]{1,253}(:[0-9]{1,5})?(/[A-Za-z0-9._~@:=+%/-]{0,1023})?|/(?!/)[A-Za-z0-9._~@:=+%/-]{0,1023}"),
                    "a mapping such as {/old: /new}")),
            "Permanent redirects, each from a host or a path to a URL or a path.");

    private static final Key<Boolean> STICKY =
            ScalarSchemas.flag("sticky", false, "A cookie keeps a client with one backend.");
    private static final Key<Duration> TIMEOUT = Key.optional(
            "timeout",
            ScalarSchemas.duration("1s", "24d"),
            "How long a backend may be silent before the request or session times out.");

    private static final Key<Integer> MAX_SESSIONS = Key.optional(
            "max_sessions",
            ScalarSchemas.wholeNumber("a number of sessions", 1, 1_000_000),
            "The maximum concurrent connections to each backend. Further requests wait for 5 s, and then get"
                    + " 503. HAProxy only.");

    private static final Key<List<Path>> ERROR_PAGES = Key.optional(
            "error_pages",
            new ListSchema<>(
                    RestrictedSchema.file(FilePathSchemas.PLAIN_SCHEMA), 1, "a list of files, such as [503.html]"),
            "Files that replace HAProxy's error pages, named by their status, such as 503.html. HAProxy only.");

    // An error page must be named after a status that HAProxy generates. This also keeps a registry from publishing any
    // other file of the node.
    private static final String ERROR_PAGE = "(40[013458]|413|429|50[0-4])[.](html|http)";

    private static final Key<String> RESOLVER =
            Key.optional("resolver", TraefikNameSchemas.NAME, "Traefik's certificate resolver.");
    private static final Key<String> OPTIONS = Key.optional(
            "options",
            ScalarSchemas.matching(
                    "TLS options",
                    "their name in Traefik, such as clients@file",
                    "[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[a-z]{1,64})?"),
            "Traefik's TLS options.");
    private static final Key<Boolean> REQUIRED = ScalarSchemas.flag("required", true, "Redirect plain HTTP to HTTPS.");
    static final Key<DecodedValuesByKey> HTTPS = Key.optional(
            "https",
            FixedKeyMappingSchema.of(
                    "a mapping with resolver, options or required",
                    List.of(RESOLVER, OPTIONS, REQUIRED),
                    mapping -> mapping),
            "TLS towards clients.");
    private static final Key<Path> CERTIFICATE = Key.optional(
            "certificate",
            RestrictedSchema.file(FilePathSchemas.PLAIN_SCHEMA),
            "PEM file with a certificate and its key. With it, HAProxy terminates TLS for this service.");
    public static final Key<List<String>> ACCEPT_PROXY = Key.optional(
            "accept_proxy",
            AccessControlSchema.ADDRESSES,
            "The addresses of proxies in front that send the PROXY protocol.");

    private static final Key<Boolean> PUBLIC = ScalarSchemas.flag(
            "public",
            false,
            "Every node accepts all clients at this port, on all its addresses. Otherwise the port takes only private"
                    + " clients and the nodes. A read pool stays"
                    + " private.");

    private static final Key<Boolean> PUBLIC_SITE =
            ScalarSchemas.flag("public", false, "Public nodes use the backends on private nodes too.");

    public static final List<Key<?>> OF_HTTP = List.of(
            HOSTS,
            PUBLIC_SITE,
            PATHS,
            STRIP_PATH,
            AccessControlSchema.ALLOW,
            AccessControlSchema.BASIC_AUTH,
            AccessControlSchema.FORWARD_AUTH,
            AccessControlSchema.RATE_LIMIT,
            AccessControlSchema.MAX_BODY,
            REQUEST_HEADERS,
            RESPONSE_HEADERS,
            COMPRESS,
            REDIRECTS,
            STICKY,
            TIMEOUT,
            MAX_SESSIONS,
            ERROR_PAGES,
            HTTPS,
            BackendProtocolSchema.PROTOCOL,
            BackendProtocolSchema.SEND_PROXY);
    public static final List<Key<?>> OF_TCP = List.of(
            SNI,
            CERTIFICATE,
            ACCEPT_PROXY,
            PUBLIC,
            AccessControlSchema.ALLOW,
            TIMEOUT,
            MAX_SESSIONS,
            BackendProtocolSchema.SEND_PROXY);

    private SiteSchema() {}

    private static Optional<String> redirected(String text) {
        return text.startsWith("/")
                ? Optional.of(text)
                        .filter(path -> path.replaceFirst("/\\*$", "/").matches(PATH))
                : HOST.parse(text).filter(host -> !host.contains("*")).map(NodeLookup::lower);
    }

    /** Returns the paths of a service. An empty list means all paths. */
    static List<String> paths(DecodedValuesByKey keys) {
        return keys.list(PATHS).contains("")
                ? List.of()
                : keys.list(PATHS).stream().distinct().toList();
    }

    /** Builds the site settings from a service's keys. */
    static Site of(DecodedValuesByKey keys, NodeLookup lookup) {
        DecodedValuesByKey https = keys.get(HTTPS).orElse(DecodedValuesByKey.NONE);
        Site site = new Site(
                new Site.Reach(
                        keys.list(keys.has(SNI) ? SNI : HOSTS).stream()
                                .map(ValueWithPosition::value)
                                .toList(),
                        paths(keys)),
                AccessControlSchema.of(keys, lookup),
                new Site.Changes(
                        keys.value(STRIP_PATH),
                        keys.get(REQUEST_HEADERS).orElse(Map.of()),
                        keys.get(RESPONSE_HEADERS).orElse(Map.of()),
                        keys.value(COMPRESS),
                        keys.get(REDIRECTS).orElse(Map.of())),
                new Site.EntryPoint(
                        https.get(RESOLVER),
                        https.get(OPTIONS),
                        !https.value(REQUIRED),
                        keys.get(CERTIFICATE),
                        keys.list(ACCEPT_PROXY),
                        keys.value(PUBLIC) || keys.value(PUBLIC_SITE)),
                keys.value(STICKY),
                keys.get(TIMEOUT),
                keys.get(MAX_SESSIONS),
                keys.list(ERROR_PAGES));
        return site.equals(Site.PLAIN) ? Site.PLAIN : site;
    }

    /** Reports keys of a service that do not go together. */
    static void verify(Service service, DecodedValuesByKey keys, ErrorCollector errors) {
        BiConsumer<Key<?>, String> refuse = (key, why) -> keys.located(key).ifPresent(at -> errors.add(at, why));
        Site site = service.site();
        if (site.changes().stripPath() && site.reach().paths().isEmpty()) {
            refuse.accept(STRIP_PATH, "there is no path to strip, expected paths such as [/api] beside it");
        }
        if (site.changes().stripPath() && site.reach().paths().stream().anyMatch(HostPathRoute::isExact)) {
            refuse.accept(
                    STRIP_PATH,
                    "cannot strip an exact path (one that ends with $); move that path to a separate service");
        }
        if (!site.errorPages().stream()
                .allMatch(page -> String.valueOf(page.getFileName()).matches(ERROR_PAGE))) {
            refuse.accept(
                    ERROR_PAGES,
                    "a file is not named after one of HAProxy's error status codes, expected names such as"
                            + " 503.html, or 503.http for one with headers");
        }
        if (site.sticky()
                && service.backends().stream().anyMatch(backend -> backend.url().isPresent())) {
            refuse.accept(
                    STICKY,
                    "cannot work because another proxy chooses the server behind a url, expected backends with"
                            + " host and port, with 'protocol: https' for TLS");
        }
        if (site.isProtected()) {
            refuse.accept(
                    ServiceSchema.CACHE,
                    "would let caches serve protected pages to any client; move the public paths to a separate"
                            + " service, and cache only that");
        }
        if (site.entryPoint().options().isPresent()
                && (site.entryPoint().plain() || service.hosts().stream().anyMatch(HostPattern::isWild))) {
            refuse.accept(
                    HTTPS,
                    "TLS options apply neither to plain HTTP nor to wildcard hosts, expected full host names"
                            + " and 'required: true'");
        }
        if (service.namesPrimary()) {
            refuse.accept(
                    MAX_SESSIONS,
                    "would leave clients queued for the former primary after a failover, expected maxclients in Redis instead");
            refuse.accept(
                    BackendProtocolSchema.SEND_PROXY,
                    "Redis does not know the PROXY protocol, expected a service without it");
        }
        site.changes().redirects().forEach((from, to) -> {
            if (isCircle(from, to)) {
                refuse.accept(
                        REDIRECTS,
                        from + " would be redirected for ever, expected "
                                + (from.startsWith("/") ? "a target outside that path" : "a URL of another host"));
            }
        });
    }

    private static boolean isCircle(String from, String to) {
        if (!from.startsWith("/")) {
            return to.startsWith("/")
                    || to.replaceFirst("^https?://([^/]*).*", "$1").equalsIgnoreCase(from);
        }
        return from.endsWith("*") ? (to + "/").startsWith(from.replace("*", "")) : to.equals(from);
    }
}
