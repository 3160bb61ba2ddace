package org.bolabaden.outrider.features.certificates.order;

import java.util.stream.Stream;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.features.dns.update.ZoneException;

/**
 * Adds and removes the TXT records of DNS-01. Each is noted on disk until it is removed, so that it is also removed
 * after a crash, or when the provider is back.
 */
record ChallengeTxtRecords(TxtRecordClient zone, OrderStateFiles files) {
    // A provider that refuses every change would otherwise make the list grow with each attempt.
    private static final int MAX_NOTED = 100;

    void add(TxtRecordClient.Text text) throws ZoneException, InterruptedException {
        files.saveTexts(Stream.concat(files.texts().stream(), Stream.of(text))
                .distinct()
                .limit(MAX_NOTED)
                .toList());
        zone.add(text);
    }

    /** Returns false if the record may still be there. It is then noted last, so that it holds up no other. */
    boolean remove(TxtRecordClient.Text text) throws InterruptedException {
        boolean removed = true;
        try {
            zone.remove(text);
        } catch (ZoneException failed) {
            removed = failed.isForeign();
        }
        Stream<TxtRecordClient.Text> others = files.texts().stream().filter(noted -> !noted.equals(text));
        files.saveTexts(Stream.concat(others, removed ? Stream.empty() : Stream.of(text))
                .limit(MAX_NOTED)
                .toList());
        return removed;
    }

    /** Removes the records that earlier orders have left, up to the first that cannot be removed. */
    void removeLeftovers() throws InterruptedException {
        for (TxtRecordClient.Text text : files.texts()) {
            if (!remove(text)) {
                return;
            }
        }
    }
}
