package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.TraefikNameSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Traefik;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;

/** Describes {@code traefik:}. */
final class TraefikSchema {
    private static final Key<String> HTTP = Key.optional(
            "http_entrypoint",
            TraefikNameSchemas.NAME,
            "The entry point for HTTP. Default: routers listen on all default entry points.");
    private static final Key<String> HTTPS = Key.optional(
            "https_entrypoint",
            TraefikNameSchemas.NAME,
            "The entry point for HTTPS. If set, HTTP is redirected to HTTPS.");
    private static final Key<String> RESOLVER = Key.optional(
            "cert_resolver",
            TraefikNameSchemas.NAME,
            "The certificate resolver for the routers. Needs https_entrypoint.");
    private static final Key<URI> METRICS = Key.optional(
            "metrics",
            url(
                    "a URL of metrics",
                    "http:// with a host and optionally a port and a path, such as http://127.0.0.1:8080/metrics,"
                            + " without user, query or fragment"),
            "The URL of Traefik's metrics, read every 2 to 10 s. Default: not read.");
    private static final Key<Boolean> PASSIVE = ScalarSchemas.flag(
            "passive_checks",
            false,
            "Have Traefik skip a local backend that refuses connections before a check has noticed. Needs"
                    + " passiveHealthCheck (Traefik 3.6); versions without it reject the whole file.");
    private static final Key<TraefikVersion> VERSION = Key.optional(
            "version",
            new ScalarSchema<>(
                    "a version of Traefik",
                    "one such as 3.6 or 3.6.23",
                    Set.of(Scalar.Type.TEXT, Scalar.Type.NUMBER),
                    text -> Optional.of(text)
                            .filter(written -> written.matches(TraefikVersion.PATTERN))
                            .flatMap(TraefikVersion::parse),
                    schema -> schema.put("type", "string").put("pattern", "^" + TraefikVersion.PATTERN + "$"),
                    ScalarSchema.Repeated.AMOUNTS),
            "Traefik's release, 3.0 to 3.8. Default: as its API says, else 3.6.");
    private static final Key<URI> API = Key.optional(
            "api",
            url(
                    "the address of Traefik's API",
                    "http:// with a host and optionally a port, such as http://127.0.0.1:8080, without user, query"
                            + " or fragment"),
            "The URL of Traefik's API, which shows its release and your other routers, so that their"
                    + " authentication is not bypassed. Default: the address of the metrics URL.");

    private static final Key<List<String>> MIDDLEWARES = Key.optional(
            "middlewares",
            new ListSchema<>(TraefikNameSchemas.MIDDLEWARE, 0, "a list of middlewares"),
            "Middlewares that each request to any service passes first: [auth@file].");

    static final Schema<Traefik> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {http_entrypoint: web, https_entrypoint: websecure, cert_resolver: letsencrypt}",
            List.of(HTTP, HTTPS, RESOLVER, METRICS, API, PASSIVE, VERSION, MIDDLEWARES),
            TraefikSchema::build);

    private TraefikSchema() {}

    private static Traefik build(DecodedMapping mapping) {
        if (!mapping.has(HTTPS)) {
            mapping.error(RESOLVER, "there is no HTTPS without an entry point, expected https_entrypoint beside it");
        }
        return new Traefik(
                mapping.get(HTTP),
                mapping.get(HTTPS),
                mapping.get(RESOLVER),
                mapping.get(METRICS),
                mapping.value(PASSIVE),
                mapping.get(VERSION),
                mapping.get(API),
                mapping.list(MIDDLEWARES));
    }

    private static ScalarSchema<URI> url(String noun, String expected) {
        return ScalarSchema.text(
                noun,
                expected,
                text -> UrlSchemas.parse(text)
                        .filter(url -> "http".equals(url.getScheme()) && url.getRawQuery() == null),
                schema -> schema.put("pattern", "^http://[^/?#@\\s]+(/[^?#\\s]*)?$")
                        .put("maxLength", UrlSchemas.MAX_LENGTH));
    }
}
