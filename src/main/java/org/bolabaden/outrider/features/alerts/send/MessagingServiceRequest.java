package org.bolabaden.outrider.features.alerts.send;

import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.features.alerts.messages.AlertmanagerBody;
import org.bolabaden.outrider.features.alerts.messages.DiscordBody;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;
import org.bolabaden.outrider.features.alerts.messages.PlainTextBodies;

/** The single HTTP request that delivers a message to a messaging service. */
record MessagingServiceRequest(HttpMethod method, URI url, Map<String, String> headers, String body) {
    static MessagingServiceRequest post(URI url, Map<String, String> headers, String body) {
        return new MessagingServiceRequest(HttpMethod.POST, url, headers, body);
    }

    static MessagingServiceRequest of(
            NotificationWithIdempotencyKey delivery,
            NotificationReceiver.Channel channel,
            NotificationReceiver.Pace pace,
            ReceiverSecretReader secrets)
            throws IOException {
        NotificationMessage message = delivery.message();
        URI url = secrets.url(channel.url());
        String token = channel.tokenFile().isPresent()
                ? secrets.secret(channel.tokenFile().get())
                : "";
        Map<String, String> bearer = token.isEmpty() ? Map.of() : Map.of("Authorization", "Bearer " + token);
        return switch (channel.service()) {
            case TELEGRAM ->
                post(
                        below(url, "/bot" + token + "/sendMessage"),
                        Map.of(),
                        PlainTextBodies.telegram(message, channel.room()));
            case GOTIFY -> post(below(url, "/message"), Map.of("X-Gotify-Key", token), PlainTextBodies.gotify(message));
            case MATTERMOST -> post(url, Map.of(), PlainTextBodies.mattermost(message));
            case APPRISE -> post(url, AppriseResponse.LOG_LEVEL, PlainTextBodies.apprise(message));
            case TEAMS -> post(url, Map.of(), PlainTextBodies.teams(message));
            case ALERTMANAGER ->
                post(below(url, "/api/v2/alerts"), bearer, AlertmanagerBody.of(message, pace.repeatAfter()));
            case MATRIX ->
                new MessagingServiceRequest(
                        HttpMethod.PUT,
                        below(
                                url,
                                "/_matrix/client/v3/rooms/" + URLEncoder.encode(channel.room(), StandardCharsets.UTF_8)
                                        + "/send/m.room.message/" + delivery.id()),
                        bearer,
                        PlainTextBodies.matrix(message));
        };
    }

    /** Adds {@code wait=true}, without which Discord reports success before it has validated the message. */
    static MessagingServiceRequest toDiscord(NotificationMessage message, URI url) {
        String others = Stream.ofNullable(url.getRawQuery())
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .filter(pair -> !pair.isEmpty() && !pair.startsWith("wait="))
                .map(pair -> "&" + pair)
                .collect(Collectors.joining());
        return post(URI.create(withoutQuery(url) + "?wait=true" + others), Map.of(), DiscordBody.of(message));
    }

    /** Appends the API's path to a server's URL, unless the user has already written it. */
    private static URI below(URI url, String path) {
        String base = withoutQuery(url).replaceFirst("/+$", "");
        return URI.create((base.endsWith(path) ? base : base + path)
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    private static String withoutQuery(URI url) {
        return url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath();
    }
}
