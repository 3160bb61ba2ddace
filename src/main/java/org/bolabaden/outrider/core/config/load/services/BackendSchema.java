package org.bolabaden.outrider.core.config.load.services;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Describes an entry of {@code backends:}. */
public final class BackendSchema {
    private static final Pattern URL_TEXT = Pattern.compile(
            "(?i:(https?))://(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.\\x{80}-\\x{10ffff}-]+)(?::([0-9]{1,5}))?/?");

    /** A URL that is nothing but scheme, host and port; the host may have underscores, as Docker's names do. */
    public static final ScalarSchema<URI> URL_SCHEMA = urlOf("a backend");

    private static final Key<String> HOST =
            Key.optional("host", ScalarSchemas.HOST, "The backend's host: a node's name, or any other host.");
    private static final Key<Integer> PORT = Key.optional("port", ScalarSchemas.PORT, "The port on that host.");
    private static final Key<URI> URL = Key.optional(
            "url",
            URL_SCHEMA,
            "Instead of host and port: the service behind another proxy, such as https://www.node2.example.org.");
    private static final Key<Integer> WEIGHT = Key.optional(
            "weight",
            ScalarSchemas.wholeNumber("a weight", 0, Weight.MAX),
            Weight.DEFAULT.value(),
            "Its share of the traffic. 0: no new sessions.");

    private static final FixedKeyMappingSchema<RawBackend> IN_FULL = FixedKeyMappingSchema.checked(
                    "a mapping such as {host: node1.example.org, port: 8080}",
                    List.of(HOST, PORT, URL, WEIGHT),
                    BackendSchema::build)
            .eitherOf(List.of(List.of(HOST, PORT), List.of(URL)));
    private static final ScalarSchema<RawBackend> SHORTHAND = ScalarSchema.text(
            "a backend",
            "host:port such as node1.example.org:8080, or a URL",
            BackendSchema::word,
            schema -> schema.put(
                    "pattern", "^(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.-]+):[0-9]{1,5}$|^[Hh][Tt][Tt][Pp][Ss]?://.+$"));

    static final Schema<RawBackend> SCHEMA = new ShorthandSchema<>(SHORTHAND, IN_FULL.preparedBy(BackendSchema::split));

    private BackendSchema() {}

    /** A backend's address and weight as they are written, before its node is resolved. */
    record RawBackend(Endpoint endpoint, Weight weight, Optional<URI> url) {}

    private static Optional<RawBackend> word(String text) {
        return URL_SCHEMA
                .parse(text)
                .map(url -> new RawBackend(Endpoint.of(url), Weight.DEFAULT, Optional.of(url)))
                .or(() -> ScalarSchemas.ENDPOINT
                        .parse(text)
                        .filter(at -> ScalarSchemas.HOST.parse(at.host()).isPresent()
                                && ScalarSchemas.PORT
                                        .parse(String.valueOf(at.port()))
                                        .isPresent())
                        .map(at -> new RawBackend(at, Weight.DEFAULT, Optional.empty())));
    }

    /**
     * Splits {@code host: node1:8080} into host and port if there is no {@code port} key, since HAProxy and Compose
     * write addresses that way.
     */
    private static YamlNode.Mapping split(YamlNode.Mapping written) {
        Optional<YamlNode.Entry> host = written.find(HOST.name());
        if (written.find(PORT.name()).isPresent()
                || host.isEmpty()
                || !(host.get().value() instanceof YamlNode.Scalar text)
                || ScalarSchemas.HOST.parse(text.text()).isPresent()) {
            return written;
        }
        return ScalarSchemas.ENDPOINT
                .parse(text.text())
                .map(at -> {
                    List<YamlNode.Entry> entries = new ArrayList<>(written.entries());
                    entries.remove(host.get());
                    entries.add(entry(HOST, text.position(), at.host()));
                    entries.add(entry(PORT, text.position(), String.valueOf(at.port())));
                    return new YamlNode.Mapping(written.position(), entries);
                })
                .orElse(written);
    }

    private static YamlNode.Entry entry(Key<?> key, SourcePosition position, String value) {
        return new YamlNode.Entry(
                new YamlNode.Scalar(position, key.name(), YamlNode.Scalar.Type.TEXT),
                new YamlNode.Scalar(position, value, YamlNode.Scalar.Type.ANY));
    }

    /** Returns the schema of a URL that has only a scheme, a host and optionally a port. */
    static ScalarSchema<URI> urlOf(String noun) {
        return ScalarSchema.text(
                "a URL of " + noun,
                "http:// or https:// with a host and optionally a port, without user, path, query or fragment",
                BackendSchema::url,
                schema -> schema.put(
                        "pattern",
                        "^[Hh][Tt][Tt][Pp][Ss]?://(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.\\u0080-\\uffff-]+)(:[0-9]{1,5})?/?$"));
    }

    private static Optional<RawBackend> build(DecodedMapping mapping) {
        Weight weight = new Weight(mapping.value(WEIGHT));
        Optional<URI> url = mapping.get(URL);
        Optional<Endpoint> direct =
                mapping.get(HOST).flatMap(host -> mapping.get(PORT).map(port -> new Endpoint(host, port)));
        return direct.or(() -> url.map(Endpoint::of)).map(at -> new RawBackend(at, weight, url));
    }

    private static Optional<URI> url(String text) {
        Matcher matcher = URL_TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String written = matcher.group(2);
        Optional<String> host = written.startsWith("[") ? Optional.of(written) : HostName.parse(written);
        if (host.isEmpty()) {
            return Optional.empty();
        }
        URI url = URI.create(matcher.group(1).toLowerCase(Locale.ROOT) + "://" + host.get()
                + (matcher.group(3) == null ? "" : ":" + Integer.parseInt(matcher.group(3))));
        Endpoint.of(url);
        return Optional.of(url);
    }
}
