package org.bolabaden.outrider.core.config.load.settings;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.CliSocketSetting;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Api;
import org.bolabaden.outrider.core.config.settings.NodeSettings.ApiTls;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** Describes {@code api:}. */
final class ApiSchema {
    private static final Key<Endpoint> LISTEN = Key.optional(
            "listen",
            ScalarSchemas.ENDPOINT,
            Api.DEFAULT.listen(),
            "The API's listen address. Use a private address, never a public one.");
    private static final Key<Path> TOKEN_FILE = FilePathSchemas.key(
            "token_file",
            "File with the token for changes such as drains. Without it, only the commands on this node make"
                    + " changes, and root or Outrider's user at the loopback address unless `hosts` is set.");
    private static final Key<Path> READ_TOKEN_FILE = FilePathSchemas.key(
            "read_token_file",
            "File with the token for reading the page, API and metrics. A browser asks for it as the password."
                    + " Default: reading needs no token.");
    private static final Key<Endpoint> AGENT_CHECK = Key.optional(
            "agent_check",
            ScalarSchemas.ENDPOINT,
            "Where to answer the agent-check of remote HAProxy instances, so that they follow drains. Default:"
                    + " nowhere.");
    private static final Key<List<String>> HOSTS = Key.optional(
            "hosts",
            new ListSchema<>(ScalarSchemas.HOST, 0, "a list of host names"),
            "Additional names allowed in the Host header. IP addresses, node names and names without a dot are"
                    + " always allowed.");
    private static final Key<CliSocketSetting> SOCKET = Key.optional(
            "socket",
            socket().then((socket, cursor) -> Optional.of(
                    socket.value() instanceof CliSocketSetting.At(Path path)
                            ? new CliSocketSetting.At(cursor.file().resolve(path))
                            : socket.value())),
            "The UNIX socket for the commands on this node, open to Outrider's user and group. off: none. Default:"
                    + " api.sock in state_dir.");

    private static final Key<Path> CERTIFICATE = Key.required(
            "certificate_file",
            FilePathSchemas.SCHEMA,
            "PEM file with the certificate and its chain. Read again when it changes.");
    private static final Key<Path> KEY = FilePathSchemas.key(
            "key_file",
            "PEM file with the private key (PKCS#8 or PKCS#1, not encrypted). Default: the certificate's file.");
    private static final Key<Path> CLIENT_CA = FilePathSchemas.key(
            "client_ca_file",
            "PEM file with the CAs that sign client certificates, for mTLS. Default: none is needed.");
    private static final Key<ApiTls> TLS = Key.optional(
            "tls",
            FixedKeyMappingSchema.of(
                    "a mapping with certificate_file, key_file or client_ca_file",
                    List.of(CERTIFICATE, KEY, CLIENT_CA),
                    mapping -> new ApiTls(
                            new HealthCheckTlsSettings.Credentials(
                                    mapping.value(CERTIFICATE), mapping.get(KEY).orElse(mapping.value(CERTIFICATE))),
                            mapping.get(CLIENT_CA))),
            "TLS for the HTTP interface.");

    static final Schema<Api> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping with listen or token_file",
            List.of(LISTEN, TOKEN_FILE, READ_TOKEN_FILE, SOCKET, AGENT_CHECK, HOSTS, TLS),
            mapping -> new Api(
                    mapping.value(LISTEN),
                    mapping.get(TOKEN_FILE),
                    mapping.get(READ_TOKEN_FILE),
                    mapping.get(AGENT_CHECK),
                    mapping.get(TLS),
                    mapping.list(HOSTS),
                    mapping.get(SOCKET).orElse(Api.DEFAULT.socket())));

    private ApiSchema() {}

    private static ScalarSchema<CliSocketSetting> socket() {
        return new ScalarSchema<>(
                FilePathSchemas.WRITTEN.noun(),
                FilePathSchemas.WRITTEN.expected() + ", or off",
                Set.of(Scalar.Type.TEXT, Scalar.Type.TRUTH),
                text -> switch (text) {
                    case "off", "false" -> Optional.of(new CliSocketSetting.Off());
                    case "on", "true" -> Optional.of(Api.DEFAULT.socket());
                    default -> FilePathSchemas.WRITTEN.parse(text).map(CliSocketSetting.At::new);
                },
                schema -> {
                    ArrayNode any = schema.putArray("anyOf");
                    any.add(FilePathSchemas.WRITTEN.jsonSchema());
                    any.addObject().putArray("enum").add(true).add(false);
                },
                ScalarSchema.Repeated.NAMES,
                ErrorHints::path);
    }
}
