package org.bolabaden.outrider.core.config.load.checks;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** Describes {@code tls:} of a check, which is either true or false, or a mapping of settings. */
public final class TlsOptionsSchema {
    private static final Key<Path> CA =
            FilePathSchemas.limited("ca", "PEM file with the CAs to trust. Default: same as for proxied traffic.");
    private static final Key<String> SERVER_NAME = Key.optional(
            "server_name",
            ScalarSchemas.HOST,
            "The server name to send (SNI) and verify. Default: same as for proxied traffic.");
    private static final Key<Path> CERTIFICATE =
            FilePathSchemas.limited("certificate", "PEM file with the client certificate and its chain.");
    private static final Key<Path> KEY = FilePathSchemas.limited(
            "key", "PEM file with the private key (PKCS#8 or PKCS#1, not encrypted). Default: the certificate's file.");
    private static final FixedKeyMappingSchema<HealthCheckTlsSettings> IN_FULL = FixedKeyMappingSchema.of(
            "a mapping with ca, server_name, certificate or key",
            List.of(CA, SERVER_NAME, CERTIFICATE, KEY),
            mapping -> new HealthCheckTlsSettings(
                    true, mapping.get(CA), mapping.get(SERVER_NAME), credentials(mapping, CERTIFICATE, KEY)));

    public static final Schema<HealthCheckTlsSettings> SCHEMA = new ShorthandSchema<>(
            ScalarSchemas.truth("a TLS setting")
                    .map(enabled -> enabled ? HealthCheckTlsSettings.ON : HealthCheckTlsSettings.OFF),
            IN_FULL);
    static final Key<HealthCheckTlsSettings> TLS = Key.optional(
            "tls",
            SCHEMA,
            "Enables or configures TLS. Default: same as the traffic for http checks, off" + " for tcp and redis.");

    private TlsOptionsSchema() {}

    /**
     * Reads a certificate and its private key, which may be in the same file. A key without a certificate is reported
     * as an error.
     */
    public static Optional<HealthCheckTlsSettings.Credentials> credentials(
            DecodedMapping mapping, Key<Path> certificate, Key<Path> key) {
        if (mapping.has(key) && !mapping.has(certificate)) {
            mapping.error("'" + certificate.name() + "' is missing, expected the certificate that belongs to 'key'");
        }
        return mapping.get(certificate)
                .map(file -> new HealthCheckTlsSettings.Credentials(
                        file, mapping.get(key).orElse(file)));
    }
}
