package org.bolabaden.outrider.features.dns.update;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.RecordKey;
import org.bolabaden.outrider.features.dns.records.RecordOwnerComment;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;

/** Interprets the responses of Cloudflare's API. */
final class CloudflareResponseParser {
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY = 429;
    private static final int MAX_QUOTED = 300;
    private static final long MAX_PAUSE_SECONDS = 3_600;
    /** Cloudflare's error code for a record that does not exist, or no longer does. */
    private static final int GONE = 81044;
    /** Cloudflare's two error codes for a record that already exists with the same name, type and address. */
    private static final Set<Integer> TAKEN = Set.of(81057, 81058);

    /** Cloudflare's error codes for a name that a CNAME or NS record occupies. */
    private static final Set<Integer> IN_THE_WAY = Set.of(81053, 81054, 81056);
    /** Cloudflare's error codes for a bad token. They may come with status 400, like any other bad request. */
    private static final Set<Integer> NO_TOKEN = Set.of(6003, 9106, 9109, 10000, 10001);

    private CloudflareResponseParser() {}

    /** Parses an A or AAAA record. Returns empty for a record of another type. */
    static Optional<ZoneRecord> record(JsonNode record) {
        String type = record.path("type").asText();
        if (!type.equals("A") && !type.equals("AAAA")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ZoneRecord(
                    record.path("id").asText(),
                    new RecordKey(record.path("name").asText().toLowerCase(Locale.ROOT), RecordType.valueOf(type)),
                    InetAddress.ofLiteral(record.path("content").asText()),
                    record.path("ttl").asInt(),
                    record.path("proxied").asBoolean(),
                    RecordOwnerComment.read(record.path("comment").asText(""))));
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    /** Returns the response's JSON if it reports success, and throws otherwise. */
    static JsonNode parse(VertxHttpClient.Response response, CloudflareCredentials credentials) throws ZoneException {
        JsonNode json = json(response.body());
        if (response.status() >= 200
                && response.status() < 300
                && json.path("success").asBoolean()) {
            return json;
        }
        List<Integer> codes = new ArrayList<>();
        json.path("errors").forEach(error -> codes.add(error.path("code").asInt()));
        // Remove the token before the text is shortened, or part of it could remain at the cut.
        String message = PrintableText.line(
                ProgramOutputRedactor.ofAny()
                        .shown(credentials.without(
                                "Cloudflare: HTTP " + response.status() + errorText(json, response.body()))),
                MAX_QUOTED);
        if (response.status() == TOO_MANY) {
            throw ZoneException.limited(
                    message + "; if it lasts, raise dns.interval, or see who else uses the account", pause(response));
        }
        boolean conflict = codes.contains(GONE)
                || codes.stream().anyMatch(TAKEN::contains)
                || (response.status() == NOT_FOUND && codes.isEmpty());
        throw conflict
                ? ZoneException.conflict(message)
                : ZoneException.limited(message + remedy(response.status(), codes), pause(response));
    }

    private static String remedy(int status, List<Integer> codes) {
        if (codes.stream().anyMatch(IN_THE_WAY::contains)) {
            return "; delete that record, or take the name out of dns.names";
        }
        return codes.stream().anyMatch(NO_TOKEN::contains) || status == 401 || status == 403
                ? "; expected a token with the permission DNS Edit for this zone"
                : "";
    }

    private static JsonNode json(String body) {
        try {
            JsonNode read = JsonTrees.parse(body);
            return read == null ? JsonTrees.object() : read;
        } catch (JsonProcessingException page) {
            // When the API is down, the proxy in front of it answers with an HTML page.
            return JsonTrees.object();
        }
    }

    /** Returns the errors of a response, including their chained causes. */
    private static String errorText(JsonNode json, String body) {
        List<String> errors = new ArrayList<>();
        json.path("errors").forEach(error -> {
            errors.add(describe(error));
            error.path("error_chain").forEach(below -> errors.add(describe(below)));
        });
        String text = errors.isEmpty() ? body : String.join(", ", errors);
        return text.isBlank() ? "" : ": " + text;
    }

    private static String describe(JsonNode error) {
        return error.path("code").asText() + " " + error.path("message").asText();
    }

    private static Optional<Duration> pause(VertxHttpClient.Response response) {
        return response.retryAfter()
                .filter(text -> text.strip().matches("[0-9]{1,9}"))
                .map(text -> Duration.ofSeconds(Math.min(Long.parseLong(text.strip()), MAX_PAUSE_SECONDS)));
    }
}
