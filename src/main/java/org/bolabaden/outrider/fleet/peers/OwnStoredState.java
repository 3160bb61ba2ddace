package org.bolabaden.outrider.fleet.peers;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A node's report in the form in which it is stored.
 *
 * @param text the report as JSON
 * @param tag a hash that changes with the text
 */
record OwnStoredState(String text, String tag) {
    static OwnStoredState of(NodeReport view) {
        return of(new String(NodeReportJson.write(view), StandardCharsets.UTF_8));
    }

    static OwnStoredState of(String text) {
        return new OwnStoredState(
                text,
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString());
    }
}
