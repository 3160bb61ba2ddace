package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code certificates:}. */
final class CertificatesSchema {
    private static final Key<String> EMAIL = Key.optional(
            "email",
            ScalarSchemas.matching(
                    "a mail address",
                    "one address such as admin@example.org",
                    "[A-Za-z0-9._+=-]{1,64}@[A-Za-z0-9-]{1,63}(\\.[A-Za-z0-9-]{1,63}){1,10}"),
            "The contact for the CA. With it this node requests certificates, and accepts the CA's terms."
                    + " Default: it requests none.");
    private static final Key<URI> DIRECTORY = Key.optional(
            "directory",
            ScalarSchema.text(
                    "the URL of an ACME directory",
                    "an https:// URL such as " + CertificateSettings.LETS_ENCRYPT,
                    CertificatesSchema::url,
                    schema -> schema.put("pattern", "^https://[^@\\s]+$")),
            "The ACME directory of the CA. Default: Let's Encrypt.");
    private static final Key<Path> CA_FILE = FilePathSchemas.key(
            "ca_file", "PEM file with the CAs that signed the certificate of `directory`. Default: the system's.");
    private static final Key<Path> IMPORT_DIR = FilePathSchemas.key(
            "import_dir",
            "A directory on this node that lego, certbot or you fill with certificates and keys. All nodes get them.");

    private static final Key<String> KEY_ID = Key.required(
            "key_id",
            ScalarSchemas.matching("a key ID", "one word", "[!-~]{1,512}"),
            "The key ID that the CA gave you.");
    private static final Key<Path> KEY_FILE = Key.required(
            "key_file", FilePathSchemas.SCHEMA, "File with the HMAC key that the CA gave you, in base64url.");
    private static final Key<CertificateSettings.ExternalAccount> EXTERNAL_ACCOUNT = Key.optional(
            "external_account",
            FixedKeyMappingSchema.of(
                    "a mapping with key_id and key_file",
                    List.of(KEY_ID, KEY_FILE),
                    mapping -> new CertificateSettings.ExternalAccount(mapping.value(KEY_ID), mapping.value(KEY_FILE))),
            "The credentials for a CA that demands external account binding (EAB). Default: none.");

    static final Schema<CertificateSettings> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {email: admin@example.org}, or {}",
            List.of(EMAIL, DIRECTORY, CA_FILE, IMPORT_DIR, EXTERNAL_ACCOUNT),
            mapping -> new CertificateSettings(
                    mapping.get(EMAIL),
                    mapping.get(DIRECTORY).orElse(CertificateSettings.LETS_ENCRYPT),
                    mapping.get(CA_FILE),
                    mapping.get(IMPORT_DIR),
                    mapping.get(EXTERNAL_ACCOUNT)));

    private CertificatesSchema() {}

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> "https".equals(url.getScheme()) && url.getHost() != null && !text.contains("@"));
        } catch (URISyntaxException noUrl) {
            return Optional.empty();
        }
    }
}
