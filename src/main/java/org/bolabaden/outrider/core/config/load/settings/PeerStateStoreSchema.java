package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.checks.TlsOptionsSchema;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;

/** Describes {@code peers.redis} and {@code peers.etcd}. */
public final class PeerStateStoreSchema {
    public static final PeerStateStoreSettings.Redis REDIS_DEFAULT = new PeerStateStoreSettings.Redis(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            "outrider:");
    static final PeerStateStoreSettings.Etcd ETCD_DEFAULT = new PeerStateStoreSettings.Etcd(
            List.of(URI.create("http://127.0.0.1:2379")),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "/outrider/");

    private static final ScalarSchema<String> PREFIX_SCHEMA = ScalarSchemas.matching(
            "a key prefix", "1 to 64 of letters, digits and any of / : . _ - { }", "[A-Za-z0-9/:._{}-]{1,64}");

    private static final Key<ServiceName> SERVICE = Key.optional(
            "service",
            ScalarSchemas.matching(
                            "a service", "the name of a service that has a primary", "[A-Za-z0-9][A-Za-z0-9._-]{0,252}")
                    .map(ServiceName::new),
            "The service in services.yaml whose primary is used. Default: the only one that has a primary.");
    private static final Key<Endpoint> ADDRESS =
            Key.optional("address", ScalarSchemas.ENDPOINT, "A Redis (host:port), instead of a service.");
    private static final Key<List<URI>> ENDPOINTS = Key.optional(
            "endpoints",
            new ListSchema<>(UrlSchemas.of("an etcd member"), 1, "a list of URLs"),
            "The URLs of etcd's members. Default: http://127.0.0.1:2379.");
    private static final Key<String> USER = Key.optional(
            "user",
            ScalarSchemas.matching("a user's name", "1 to 128 characters without spaces", "\\S{1,128}"),
            "The user to log in as.");
    private static final Key<Path> PASSWORD =
            FilePathSchemas.key("password_file", "File with the password in its first line.");
    private static final Key<Path> CA =
            FilePathSchemas.key("ca_file", "PEM file with the CAs to trust. Setting it enables TLS to Redis.");
    private static final Key<Path> CERTIFICATE =
            FilePathSchemas.key("certificate", "PEM file with the client certificate.");
    private static final Key<Path> KEY =
            FilePathSchemas.key("key", "PEM file with its private key. Default: the certificate's file.");
    private static final Key<Boolean> TLS =
            ScalarSchemas.flag("tls", false, "Use TLS even without ca_file or certificate.");
    private static final Key<String> REDIS_PREFIX =
            Key.optional("prefix", PREFIX_SCHEMA, REDIS_DEFAULT.prefix(), "The prefix of all keys and of the channel.");
    private static final Key<String> ETCD_PREFIX =
            Key.optional("prefix", PREFIX_SCHEMA, ETCD_DEFAULT.prefix(), "The prefix of all keys.");

    static final Key<PeerStateStoreSettings.Redis> REDIS = Key.optional(
            "redis",
            FixedKeyMappingSchema.of(
                    "a mapping such as {service: redis-main}",
                    List.of(SERVICE, ADDRESS, USER, PASSWORD, CA, CERTIFICATE, KEY, TLS, REDIS_PREFIX),
                    PeerStateStoreSchema::redis),
            "The Redis connection for `via: redis`.");
    static final Key<PeerStateStoreSettings.Etcd> ETCD = Key.optional(
            "etcd",
            FixedKeyMappingSchema.of(
                    "a mapping such as {endpoints: [\"http://10.8.0.1:2379\"]}",
                    List.of(ENDPOINTS, USER, PASSWORD, CA, CERTIFICATE, KEY, ETCD_PREFIX),
                    mapping -> new PeerStateStoreSettings.Etcd(
                            mapping.get(ENDPOINTS)
                                    .filter(list -> !list.isEmpty())
                                    .orElse(ETCD_DEFAULT.endpoints()),
                            login(mapping),
                            mapping.get(CA),
                            TlsOptionsSchema.credentials(mapping, CERTIFICATE, KEY),
                            mapping.value(ETCD_PREFIX))),
            "The etcd connection for `via: etcd`.");

    private PeerStateStoreSchema() {}

    private static PeerStateStoreSettings.Redis redis(DecodedMapping mapping) {
        if (mapping.has(SERVICE) && mapping.has(ADDRESS)) {
            mapping.error("has both 'service' and 'address', expected one of them");
        }
        return new PeerStateStoreSettings.Redis(
                mapping.get(SERVICE),
                mapping.get(ADDRESS),
                login(mapping),
                mapping.get(CA),
                TlsOptionsSchema.credentials(mapping, CERTIFICATE, KEY),
                mapping.value(TLS) || mapping.has(CA) || mapping.has(CERTIFICATE),
                mapping.value(REDIS_PREFIX));
    }

    private static Optional<LoginCredentials> login(DecodedMapping mapping) {
        if (mapping.has(USER) && !mapping.has(PASSWORD)) {
            mapping.error("a user without a password, expected password_file beside it");
        }
        return mapping.get(PASSWORD).map(file -> new LoginCredentials(mapping.get(USER), file));
    }
}
