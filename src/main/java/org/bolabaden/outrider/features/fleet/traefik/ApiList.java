package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One list of Traefik's API that is read again and again. An entry whose text is unchanged keeps its object. Not
 * thread-safe.
 */
final class ApiList {
    private final String path;
    private final String search;
    private List<TraefikHttpClient.Response> pages = List.of();
    private Map<String, JsonNode> byText = Map.of();
    private List<JsonNode> entries = List.of();

    /** Creates the reader of the entries whose name or rule contains the search word, which may be empty. */
    ApiList(String path, String search) {
        this.path = path;
        this.search = search;
    }

    /**
     * Returns the present entries; the same list while Traefik's response is the same.
     *
     * @throws IOException when a page cannot be read; the message says why
     */
    List<JsonNode> read(TraefikApi api) throws IOException {
        List<TraefikHttpClient.Response> now = api.pages(path, search, pages);
        if (!now.equals(pages)) {
            Map<String, JsonNode> parsed = HashMap.newHashMap(byText.size());
            List<JsonNode> all = new ArrayList<>();
            Map<JsonNode, JsonNode> values = new HashMap<>();
            for (String text : api.entryTexts(path, now)) {
                JsonNode known = byText.get(text);
                JsonNode entry = known == null ? withShared(api.json(path, text), values) : known;
                parsed.put(text, entry);
                all.add(entry);
            }
            pages = now;
            byText = parsed;
            entries = List.copyOf(all);
        }
        return entries;
    }

    /**
     * Most entries have the same entry points, TLS settings and status. One copy of each halves the memory of a list.
     */
    private static JsonNode withShared(JsonNode entry, Map<JsonNode, JsonNode> values) {
        entry.properties()
                .forEach(property -> property.setValue(values.computeIfAbsent(property.getValue(), value -> value)));
        return entry;
    }

    /** Asks Traefik, and returns true if its response differs from that of the last {@link #read}. */
    boolean hasChanged(TraefikApi api) throws IOException {
        return !pages.equals(api.pages(path, search, pages));
    }
}
