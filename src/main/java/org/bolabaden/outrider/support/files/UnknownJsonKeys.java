package org.bolabaden.outrider.support.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds unknown JSON keys in a route that a peer reports, as a newer Outrider release may write them. Such a key may
 * restrict who is served, so the route is not served here. Newer releases put the keys that are safe to ignore below
 * {@code notes}.
 */
public final class UnknownJsonKeys {
    private static final int MAX_KEYS = 5;

    private UnknownJsonKeys() {}

    /** The first few keys of the object that are not known, fit for a message. */
    public static List<String> beyond(JsonNode object, Set<String> known) {
        return object.propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> !known.contains(key) && !key.equals("notes"))
                .limit(MAX_KEYS)
                .map(key -> key.matches("[A-Za-z0-9_.-]{1,64}") ? key : "?")
                .toList();
    }
}
