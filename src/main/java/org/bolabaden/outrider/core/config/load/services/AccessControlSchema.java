package org.bolabaden.outrider.core.config.load.services;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.HeadersSchema;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.support.names.Endpoint;

/** Describes the keys of a service that set its access rules and limits. */
public final class AccessControlSchema {
    public static final Schema<String> ADDRESS = ScalarSchema.text(
                    "an address or a network",
                    "an IP address, or a network such as 10.8.0.0/24",
                    text -> AddressRange.parse(text).map(AddressRange::toString),
                    schema -> schema.put("pattern", "^[0-9A-Fa-f:.]+(/[0-9]{1,3})?$"))
            .ofAmounts();
    static final Schema<List<String>> ADDRESSES =
            new ListSchema<>(ADDRESS, 1, "a list of at least one address, such as [10.8.0.0/24]");

    static final Key<List<String>> ALLOW =
            Key.optional("allow", ADDRESSES, "The only addresses or ranges that may connect. Default: all.");
    static final Key<Path> BASIC_AUTH = FilePathSchemas.limited(
            "basic_auth", "File with users and their password hashes, as `htpasswd -B` writes it.");

    private static final ScalarSchema<URI> AUTH_SERVER = UrlSchemas.of("an auth server")
            .onlyIf(url -> Endpoint.of(url).port() > 0)
            .map(url -> URI.create(url.toASCIIString()));
    private static final Key<URI> URL = Key.required("url", AUTH_SERVER, "The URL of the auth server.");
    private static final Key<List<String>> HEADERS = Key.optional(
            "headers",
            new ListSchema<>(
                    ScalarSchemas.matching(
                            "the name of a header", "1 to 64 letters, digits and hyphens", HeadersSchema.NAME),
                    0,
                    "a list such as [Remote-User]"),
            "The headers of the auth server's response that the backend gets, such as Remote-User.");
    static final Key<Site.ForwardAuth> FORWARD_AUTH = Key.optional(
            "forward_auth",
            new RestrictedSchema<>(
                    new ShorthandSchema<>(
                            AUTH_SERVER.map(url -> new Site.ForwardAuth(url, List.of())),
                            FixedKeyMappingSchema.of(
                                    "a mapping with url and headers",
                                    List.of(URL, HEADERS),
                                    mapping -> new Site.ForwardAuth(mapping.value(URL), mapping.list(HEADERS)))),
                    (rightsCheck, auth) ->
                            rightsCheck.ofHost(Endpoint.of(auth.url()).host())),
            "An auth server that checks each request. A 2xx response lets the request in.");

    private static final Pattern RATE = Pattern.compile("([1-9][0-9]{0,6}) */ *([1-9][0-9]{0,4})?([smh])");
    static final Key<Site.Rate> RATE_LIMIT = Key.optional(
            "rate_limit",
            ScalarSchema.text(
                            "a rate",
                            "requests per period of up to 24h, such as 20/s or 100/10m",
                            AccessControlSchema::rate,
                            schema -> schema.put("pattern", "^" + RATE.pattern() + "$"))
                    .ofAmounts(),
            "How many requests one address may make at one node, such as 100/10s.");
    static final Key<Long> MAX_BODY = Key.optional(
            "max_body", ScalarSchemas.size("1kB", "100GB"), "The largest body of a request, such as 10MB.");

    private AccessControlSchema() {}

    /**
     * Builds the access rules from a service's keys.
     *
     * @param lookup replaces node names, which the proxies may be unable to resolve, with their addresses
     */
    static Site.Access of(DecodedValuesByKey keys, NodeLookup lookup) {
        return new Site.Access(
                keys.list(ALLOW),
                keys.get(BASIC_AUTH),
                keys.get(FORWARD_AUTH).map(auth -> new Site.ForwardAuth(reached(auth.url(), lookup), auth.headers())),
                keys.get(RATE_LIMIT),
                keys.get(MAX_BODY),
                Optional.empty());
    }

    private static URI reached(URI url, NodeLookup lookup) {
        Endpoint written = Endpoint.of(url);
        String host = "https".equals(url.getScheme()) ? written.host() : lookup.addressOf(written.host());
        String authority =
                host.equals(written.host()) ? url.getRawAuthority() : new Endpoint(host, written.port()).toString();
        return URI.create(
                url.getScheme() + "://" + authority + (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                        + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    private static Optional<Site.Rate> rate(String text) {
        Matcher rate = RATE.matcher(text);
        return rate.matches()
                ? DurationText.parse(Objects.requireNonNullElse(rate.group(2), "1") + rate.group(3))
                        .filter(period -> period.compareTo(Duration.ofDays(1)) <= 0)
                        .map(period -> new Site.Rate(Integer.parseInt(rate.group(1)), period))
                : Optional.empty();
    }
}
