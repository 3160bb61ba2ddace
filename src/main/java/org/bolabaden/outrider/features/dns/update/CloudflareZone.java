package org.bolabaden.outrider.features.dns.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Cloudflare;
import org.bolabaden.outrider.features.dns.records.RecordOwnerComment;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A zone at Cloudflare, accessed through version 4 of its API. A record's owner mark is its comment, which is set in
 * the call that creates it. The API has no conditional updates, so the two steps of
 * {@link org.bolabaden.outrider.features.dns.records.ZonePlanner} are the only protection against races.
 */
final class CloudflareZone implements DnsZoneClient {
    private static final int PER_PAGE = 100;
    // A name with more pages of records cannot be one of Outrider's. The limit also ends the paging of a server that
    // never stops.
    private static final int MAX_PAGES = 100;
    private static final int AUTOMATIC_TTL = 1;

    private final Cloudflare settings;
    private final Map<String, String> environment;
    private final VertxHttpClient http;
    private final CloudflareRateLimiter rateLimiter;
    private final Set<String> aliases = new HashSet<>();
    private Optional<String> found = Optional.empty();

    CloudflareZone(
            Cloudflare settings,
            Map<String, String> environment,
            VertxHttpClient http,
            CloudflareRateLimiter rateLimiter) {
        this.settings = settings;
        this.environment = environment;
        this.http = http;
        this.rateLimiter = rateLimiter;
    }

    @Override
    public List<ZoneRecord> records(List<String> names) throws ZoneException, InterruptedException {
        CloudflareCredentials credentials = credentials();
        String zone = zone(credentials, names);
        List<ZoneRecord> records = new ArrayList<>();
        aliases.clear();
        for (String name : names) {
            for (JsonNode record : pages(credentials, "/zones/" + zone + "/dns_records?name=" + encoded(name))) {
                if (record.path("type").asText().equals("CNAME")
                        && record.path("name").asText().equalsIgnoreCase(name)) {
                    aliases.add(name);
                }
                CloudflareResponseParser.record(record)
                        .filter(one -> one.key().name().equals(name))
                        .ifPresent(records::add);
            }
        }
        return List.copyOf(records);
    }

    @Override
    public Set<String> aliases() {
        return aliases;
    }

    @Override
    public Duration minPause(int names, int nodes) {
        return CloudflareRateLimiter.shared((long) nodes * names * Math.ceilDiv(nodes, PER_PAGE));
    }

    private List<JsonNode> pages(CloudflareCredentials credentials, String path)
            throws ZoneException, InterruptedException {
        List<JsonNode> all = new ArrayList<>();
        for (int page = 1; page <= MAX_PAGES; page++) {
            JsonNode response = call(credentials, HttpMethod.GET, path + "&per_page=" + PER_PAGE + "&page=" + page, "");
            response.path("result").forEach(all::add);
            if (page >= response.path("result_info").path("total_pages").asInt(1)) {
                return all;
            }
        }
        throw ZoneException.because(
                "Cloudflare: there are more than " + MAX_PAGES + " pages of records, too many for Outrider to read");
    }

    @Override
    public void apply(ZoneChange change) throws ZoneException, InterruptedException {
        CloudflareCredentials credentials = credentials();
        String records =
                "/zones/" + zone(credentials, List.of(change.record().key().name())) + "/dns_records";
        switch (change) {
            case ZoneChange.Create create -> create(credentials, records, create.record());
            case ZoneChange.Update update ->
                call(
                        credentials,
                        HttpMethod.PATCH,
                        records + "/" + encoded(update.before().id()),
                        body(update.record()));
            case ZoneChange.Delete delete ->
                call(
                        credentials,
                        HttpMethod.DELETE,
                        records + "/" + encoded(delete.record().id()),
                        "");
        }
    }

    /**
     * Creates a record, and deletes it again if it got another name. The wrong zone appends its own name, and would
     * keep that record forever.
     */
    private void create(CloudflareCredentials credentials, String records, ZoneRecord record)
            throws ZoneException, InterruptedException {
        JsonNode made =
                call(credentials, HttpMethod.POST, records, body(record)).path("result");
        String name = made.path("name").asText();
        if (!name.equalsIgnoreCase(record.key().name())) {
            call(
                    credentials,
                    HttpMethod.DELETE,
                    records + "/" + encoded(made.path("id").asText()),
                    "");
            throw ZoneException.because("Cloudflare: the zone created " + name + " instead of "
                    + record.key().name() + ", so the zone ID seems to be that of another domain."
                    + " Outrider has removed the record; check "
                    + CloudflareCredentials.ZONE);
        }
    }

    private static String body(ZoneRecord record) throws ZoneException {
        String comment = record.mark().text();
        if (comment.length() > RecordOwnerComment.MAX && record.mark().note().isEmpty()) {
            int max = RecordOwnerComment.MAX
                    - (record.mark().preserve() ? "outrider node= leaving preserve" : "outrider node= leaving")
                            .length();
            throw ZoneException.because(
                    "this node's name is too long for the comment of a record, expected one of at most " + max
                            + " characters");
        }
        ObjectNode body = JsonTrees.object();
        body.put("type", record.key().type().name());
        body.put("name", record.key().name());
        body.put("content", record.address().getHostAddress());
        body.put("ttl", record.proxied() ? AUTOMATIC_TTL : record.ttl());
        body.put("proxied", record.proxied());
        body.put("comment", comment);
        return body.toString();
    }

    private CloudflareCredentials credentials() throws ZoneException {
        try {
            return CloudflareCredentials.read(settings, environment);
        } catch (IOException missing) {
            throw ZoneException.because(String.valueOf(missing.getMessage()));
        }
    }

    /** Returns the zone's id: the configured one, or else the id of the zone that has the names. */
    private String zone(CloudflareCredentials credentials, List<String> names)
            throws ZoneException, InterruptedException {
        Optional<String> known = credentials.zone().or(() -> found);
        if (known.isPresent()) {
            return known.get();
        }
        List<String> candidates = settings.zone().map(List::of).orElseGet(() -> above(names.getFirst()));
        for (String name : candidates) {
            JsonNode zones = call(credentials, HttpMethod.GET, "/zones?name=" + encoded(name), "")
                    .path("result");
            if (!zones.isEmpty()) {
                String id = zones.get(0).path("id").asText();
                found = Optional.of(id);
                return id;
            }
        }
        throw ZoneException.because("Cloudflare: the token sees no zone " + String.join(" or ", candidates) + "; set "
                + CloudflareCredentials.ZONE
                + ", or use a token with the permissions Zone Read and DNS Edit for that zone");
    }

    /** Returns the possible names of the zone that contains this name, the longest first. */
    static List<String> above(String name) {
        List<String> above = new ArrayList<>();
        String rest = name.startsWith("*.") ? name.substring(2) : name;
        for (int dot = rest.indexOf('.'); dot > 0; dot = rest.indexOf('.')) {
            above.add(rest);
            rest = rest.substring(dot + 1);
        }
        return above;
    }

    /** Returns the id of the configured zone, or else of the zone that has the name. */
    String id(String name) throws ZoneException, InterruptedException {
        return zone(credentials(), List.of(name));
    }

    /** Calls a path of the API. */
    JsonNode callApi(HttpMethod method, String path, String body) throws ZoneException, InterruptedException {
        return call(credentials(), method, path, body);
    }

    private JsonNode call(CloudflareCredentials credentials, HttpMethod method, String path, String body)
            throws ZoneException, InterruptedException {
        rateLimiter.take();
        URI url = URI.create(settings.api().toString().replaceFirst("/$", "") + path);
        RequestOptions request = VertxHttpClient.request(method, url)
                .putHeader("Authorization", "Bearer " + credentials.token())
                .putHeader("Content-Type", "application/json");
        try {
            return CloudflareResponseParser.parse(http.call(request, body), credentials);
        } catch (IOException silent) {
            throw ZoneException.because(credentials.without(settings.api().getHost() + ": " + silent.getMessage()));
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "cloudflare" + settings.zone().map(name -> ", zone " + name).orElse("")
                + (HostName.isAddress(String.valueOf(settings.api().getHost())) ? " at " + settings.api() : "");
    }
}
