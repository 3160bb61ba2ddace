package org.bolabaden.outrider.apply.dns.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Adds and removes TXT records at Cloudflare. */
final class CloudflareTexts implements ZoneTexts {
    // The lowest TTL that all of Cloudflare's plans allow.
    private static final int TTL = 60;

    private final CloudflareZone zone;

    CloudflareTexts(CloudflareZone zone) {
        this.zone = zone;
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
            zone.callZoneOf(text.name(), HttpMethod.POST, "/dns_records", body);
        }
    }

    @Override
    public void remove(Text text) throws ZoneException, InterruptedException {
        for (String id : ids(text)) {
            zone.callZoneOf(text.name(), HttpMethod.DELETE, "/dns_records/" + encoded(id), "");
        }
    }

    private List<String> ids(Text text) throws ZoneException, InterruptedException {
        return zone.callZoneOf(text.name(), HttpMethod.GET, "/dns_records?type=TXT&name=" + encoded(text.name()), "")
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
            return zone.callZoneOf(name, HttpMethod.GET, "", "")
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
