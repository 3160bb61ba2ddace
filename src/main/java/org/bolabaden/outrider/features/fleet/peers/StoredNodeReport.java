package org.bolabaden.outrider.features.fleet.peers;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A node's report in the form in which it is stored.
 *
 * @param text the report as JSON
 * @param tag a hash that changes with the text
 */
record StoredNodeReport(String text, String tag) {
    static StoredNodeReport of(NodeReport report) {
        return of(new String(NodeReportJson.write(report), StandardCharsets.UTF_8));
    }

    static StoredNodeReport of(String text) {
        return new StoredNodeReport(
                text,
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString());
    }
}
