package org.bolabaden.outrider.features.dns.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds and removes TXT records at Cloudflare, in any zone that the token may change. Its standard name servers go on
 * answering from a wildcard for a name that only has records below it, so no {@link WildcardPreservingCnames} are added
 * here.
 */
final class CloudflareTxtRecords implements TxtRecordClient {
    // The lowest TTL that all of Cloudflare's plans allow.
    private static final int TTL = 60;

    private final CloudflareZone zone;
    private final List<String> domains;
    private final Map<String, String> zones = new HashMap<>();

    /**
     * Creates the client without calling the API.
     *
     * @param domains the domains that are known to be in the configured zone
     */
    CloudflareTxtRecords(CloudflareZone zone, List<String> domains) {
        this.zone = zone;
        this.domains = domains;
    }

    @Override
    public String zoneOf(String name) throws ZoneException, InterruptedException {
        String id = zones.get(name);
        if (id == null) {
            id = findZone(name);
            zones.put(name, id);
        }
        return id;
    }

    private String findZone(String name) throws ZoneException, InterruptedException {
        List<String> candidates = CloudflareZone.above(name);
        if (Collections.disjoint(candidates, domains)) {
            return firstZoneAmong(candidates)
                    .orElseThrow(() -> ZoneException.foreign("Cloudflare: the token sees no zone for " + name));
        }
        // A lookup by the name itself would take a child zone for the configured one, even if nothing is delegated to
        // it.
        String configured = zone.id(
                candidates.stream().filter(domains::contains).findFirst().orElseThrow());
        for (int above = 0; !domains.contains(candidates.get(above)); above++) {
            String candidate = candidates.get(above);
            if (isDelegated(configured, candidate)) {
                return firstZoneAmong(candidates.subList(0, above + 1))
                        .orElseThrow(() -> ZoneException.foreign(candidate + " is delegated to other name servers"));
            }
        }
        return configured;
    }

    private boolean isDelegated(String id, String name) throws ZoneException, InterruptedException {
        return zone.callApi(HttpMethod.GET, "/zones/" + id + "/dns_records?type=NS&name=" + encoded(name), "")
                .path("result")
                .valueStream()
                .anyMatch(record -> record.path("type").asText().equals("NS"));
    }

    private Optional<String> firstZoneAmong(List<String> names) throws ZoneException, InterruptedException {
        for (String name : names) {
            JsonNode found = zone.callApi(HttpMethod.GET, "/zones?name=" + encoded(name), "")
                    .path("result");
            if (!found.isEmpty()) {
                return Optional.of(encoded(found.path(0).path("id").asText()));
            }
        }
        return Optional.empty();
    }

    private JsonNode callZoneOf(String name, HttpMethod method, String path, String body)
            throws ZoneException, InterruptedException {
        return zone.callApi(method, "/zones/" + zoneOf(name) + path, body);
    }

    @Override
    public void add(Text text) throws ZoneException, InterruptedException {
        String body = JsonNodeFactory.instance
                .objectNode()
                .put("type", "TXT")
                .put("name", text.name())
                .put("content", "\"" + text.value() + "\"")
                .put("ttl", TTL)
                .toString();
        // The record may already exist, left by a certificate order that was interrupted.
        if (ids(text).isEmpty()) {
            callZoneOf(text.name(), HttpMethod.POST, "/dns_records", body);
        }
    }

    @Override
    public void remove(Text text) throws ZoneException, InterruptedException {
        for (String id : ids(text)) {
            callZoneOf(text.name(), HttpMethod.DELETE, "/dns_records/" + encoded(id), "");
        }
    }

    private List<String> ids(Text text) throws ZoneException, InterruptedException {
        return callZoneOf(text.name(), HttpMethod.GET, "/dns_records?type=TXT&name=" + encoded(text.name()), "")
                .path("result")
                .valueStream()
                .filter(record ->
                        record.path("content").asText().replace("\"", "").equals(text.value()))
                .map(record -> record.path("id").asText())
                .toList();
    }

    @Override
    public List<String> nameServers(String name) throws InterruptedException {
        try {
            return callZoneOf(name, HttpMethod.GET, "", "")
                    .at("/result/name_servers")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
        } catch (ZoneException notAllowed) {
            return List.of();
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
