package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.HeartbeatSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Address;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Discord;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Email;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.MailTls;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Ntfy;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Slack;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Target;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Token;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Webhook;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;

/** Describes the targets of {@code notify:}, with one schema for each kind, and that of {@code heartbeat:}. */
final class NotifyTargetSchemas {
    private static final int IMPLICIT_TLS_PORT = 465;
    private static final Set<String> OURS =
            Set.of("host", "connection", "content-length", "transfer-encoding", "content-type");
    private static final Schema<URI> SECRET_URL = ScalarSchema.text(
                    "the URL of a receiver",
                    "http:// or https:// with a host and a path, without user and fragment",
                    text -> UrlSchemas.parse(text).filter(NotifyTargetSchemas::isWeb),
                    schema -> schema.put("pattern", "^[hH][tT][tT][pP][sS]?://[^/@#]+(/[^#]*)?$")
                            .put("maxLength", UrlSchemas.MAX_LENGTH))
            .neverShown();
    private static final Key<URI> URL = Key.optional("url", SECRET_URL, "The URL to post to. Never shown.");
    private static final Key<URI> PING_URL = Key.optional("url", SECRET_URL, "The URL to call by GET. Never shown.");
    private static final Key<Path> URL_FILE =
            FilePathSchemas.key("url_file", "File with the URL in its first line, instead of url.");
    private static final List<List<Key<?>>> ONE_URL = List.of(List.of(URL), List.of(URL_FILE));
    private static final Key<Path> TOKEN_FILE =
            FilePathSchemas.key("token_file", "File with the token in its first line, sent as a bearer token.");
    private static final Key<String> TOKEN_HEADER = Key.optional(
            "token_header",
            ScalarSchemas.matching(
                            "the name of a header",
                            "1 to 64 letters, digits and hyphens, and not Host, Connection, Content-Length,"
                                    + " Content-Type or Transfer-Encoding",
                            "[A-Za-z0-9-]{1,64}")
                    .onlyIf(name -> !OURS.contains(name.toLowerCase(Locale.ROOT))),
            "The header that carries the bare token. Default: Authorization, as a bearer token.");
    private static final Key<Path> SIGNATURE_FILE = FilePathSchemas.key(
            "signature_file",
            "File with the key that signs each body, in X-Outrider-Signature: sha256=HEX (HMAC-SHA256).");
    private static final Key<Integer> PRIORITY = Key.optional(
            "priority",
            ScalarSchemas.wholeNumber("a priority", 1, 5),
            "The priority of alerts. Default: 5 for errors, 4 for warnings. Recoveries have 3.");
    private static final Key<List<String>> TAGS = Key.optional(
            "tags",
            new ListSchema<>(
                    ScalarSchemas.matching(
                            "a tag", "1 to 64 letters, digits, '_', '+' and '-'", "[A-Za-z0-9_+-]{1,64}"),
                    0,
                    "a list of tags"),
            "Additional ntfy tags.");
    private static final ScalarSchema<String> MAIL_ADDRESS = ScalarSchemas.matching(
            "a mail address",
            "an address such as ops@example.org",
            "[^\\s@<>\"(),;:\\\\\\[\\]]{1,64}@[A-Za-z0-9.-]{1,253}");
    private static final Key<Endpoint> SERVER =
            Key.required("server", ScalarSchemas.ENDPOINT, "The mail server and its port.");
    private static final Key<MailTls> TLS = Key.optional(
            "tls",
            ScalarSchemas.word("a TLS mode", MailTls.class),
            "How the session is encrypted. Certificates are always verified. Default: tls on port 465, else starttls.");
    private static final Key<String> USER = Key.optional(
            "user",
            ScalarSchemas.matching("a user's name", "1 to 256 characters without spaces", "[^\\s]{1,256}"),
            "The user to log in as.");
    private static final Key<Path> PASSWORD_FILE =
            FilePathSchemas.key("password_file", "File with the user's password in its first line.");
    private static final Key<String> FROM = Key.required("from", MAIL_ADDRESS, "The sender.");
    private static final Key<List<String>> TO = Key.required(
            "to", new ListSchema<>(MAIL_ADDRESS, 1, "a list such as [ops@example.org]"), "The recipients.");

    private static final Key<Path> OWN_TOKEN =
            Key.required("token_file", FilePathSchemas.SCHEMA, "File with the token of the bot or application.");
    private static final String CHATS = "-?[0-9]{1,20}|@[A-Za-z0-9_]{4,32}";
    private static final Key<String> CHAT = Key.required(
            "chat",
            new ScalarSchema<>(
                    "a chat of Telegram",
                    "a numeric chat ID, or \"@name\" of a channel",
                    Set.of(Scalar.Type.TEXT, Scalar.Type.NUMBER),
                    text -> Optional.of(text).filter(chat -> chat.matches(CHATS)),
                    schema -> schema.put("pattern", "^(" + CHATS + ")$")
                            .putArray("type")
                            .add("string")
                            .add("integer"),
                    ScalarSchema.Repeated.AMOUNTS),
            "The chat ID, or a channel's @name.");
    private static final Key<String> ROOM = Key.required(
            "room",
            ScalarSchemas.matching("the ID of a room", "one such as \"!abc:example.org\", in quotes", "![!-~]{1,254}"),
            "The room's ID. The user must have joined it.");

    private static final Key<Path> CA =
            FilePathSchemas.key("ca", "PEM file with the monitor's CA. Default: the system's.");
    static final Schema<HeartbeatSettings> HEARTBEAT = FixedKeyMappingSchema.<HeartbeatSettings>checked(
                    "a mapping with url or url_file",
                    List.of(PING_URL, URL_FILE, CA),
                    mapping -> address(mapping, PING_URL).map(url -> new HeartbeatSettings(url, mapping.get(CA))))
            .eitherOf(List.of(List.of(PING_URL), List.of(URL_FILE)));
    static final Schema<Target> WEBHOOK = FixedKeyMappingSchema.checked(
                    "a mapping with url or url_file",
                    List.of(URL, URL_FILE, TOKEN_FILE, TOKEN_HEADER, SIGNATURE_FILE),
                    NotifyTargetSchemas::webhook)
            .eitherOf(ONE_URL);
    static final Schema<Target> NTFY = FixedKeyMappingSchema.<Target>checked(
                    "a mapping such as {url: \"https://ntfy.sh/TOPIC\"}",
                    List.of(URL, URL_FILE, PRIORITY, TAGS, TOKEN_FILE),
                    mapping -> address(mapping)
                            .map(url ->
                                    new Ntfy(url, mapping.get(PRIORITY), mapping.list(TAGS), mapping.get(TOKEN_FILE))))
            .eitherOf(ONE_URL);
    static final Schema<Target> DISCORD = channel(Discord::new);
    static final Schema<Target> SLACK = channel(Slack::new);
    static final Schema<Target> EMAIL = FixedKeyMappingSchema.of(
            "a mapping such as {server: \"mail.example.org:587\", from: outrider@example.org, to: [ops@example.org]}",
            List.of(SERVER, TLS, USER, PASSWORD_FILE, FROM, TO),
            NotifyTargetSchemas::email);

    private NotifyTargetSchemas() {}

    static Schema<Target> of(NotificationReceiver.Messenger service) {
        return switch (service) {
            case TELEGRAM ->
                FixedKeyMappingSchema.of(
                        "a mapping with token_file and chat",
                        List.of(URL, OWN_TOKEN, CHAT),
                        mapping -> new NotificationReceiver.Channel(
                                service,
                                new Address.Written(mapping.get(URL).orElse(URI.create("https://api.telegram.org"))),
                                mapping.get(OWN_TOKEN),
                                mapping.value(CHAT)));
            case GOTIFY -> server(service, OWN_TOKEN, List.of());
            case MATRIX -> server(service, OWN_TOKEN, List.of(ROOM));
            case ALERTMANAGER -> server(service, TOKEN_FILE, List.of());
            case MATTERMOST, APPRISE, TEAMS ->
                channel(url -> new NotificationReceiver.Channel(service, url, Optional.empty(), ""));
        };
    }

    private static Schema<Target> server(
            NotificationReceiver.Messenger service, Key<Path> token, List<Key<String>> room) {
        return FixedKeyMappingSchema.<Target>checked(
                        "a mapping with url and token_file",
                        Stream.<Key<?>>concat(Stream.of(URL, URL_FILE, token), room.stream())
                                .toList(),
                        mapping -> address(mapping)
                                .map(url -> new NotificationReceiver.Channel(
                                        service, url, mapping.get(token), room.isEmpty() ? "" : mapping.value(ROOM))))
                .eitherOf(ONE_URL);
    }

    private static boolean isWeb(URI url) {
        return "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
    }

    private static Schema<Target> channel(Function<Address, Target> at) {
        return FixedKeyMappingSchema.checked(
                        "a mapping with url or url_file",
                        List.of(URL, URL_FILE),
                        mapping -> address(mapping).map(at))
                .eitherOf(ONE_URL);
    }

    private static Optional<Address> address(DecodedMapping mapping) {
        return address(mapping, URL);
    }

    private static Optional<Address> address(DecodedMapping mapping, Key<URI> url) {
        return mapping.get(url)
                .<Address>map(Address.Written::new)
                .or(() -> mapping.get(URL_FILE).map(Address.InFile::new));
    }

    private static Optional<Target> webhook(DecodedMapping mapping) {
        Optional<Token> token = mapping.get(TOKEN_FILE).map(file -> new Token(mapping.get(TOKEN_HEADER), file));
        if (mapping.has(TOKEN_HEADER) && !mapping.has(TOKEN_FILE)) {
            mapping.error("'token_file' is missing, expected the file with the token to send in that header");
        }
        return address(mapping).map(url -> new Webhook(url, token, mapping.get(SIGNATURE_FILE)));
    }

    private static Target email(DecodedMapping mapping) {
        if (mapping.has(USER) != mapping.has(PASSWORD_FILE)) {
            mapping.error("'" + (mapping.has(USER) ? PASSWORD_FILE.name() : USER.name())
                    + "' is missing, expected user and password_file together");
        }
        Endpoint server = mapping.value(SERVER);
        return new Email(
                server,
                mapping.get(TLS).orElse(server.port() == IMPLICIT_TLS_PORT ? MailTls.TLS : MailTls.STARTTLS),
                mapping.get(USER)
                        .flatMap(user ->
                                mapping.get(PASSWORD_FILE).map(file -> new LoginCredentials(Optional.of(user), file))),
                mapping.value(FROM),
                mapping.value(TO));
    }
}
