package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * Keeps the names that a wildcard answers in DNS while a TXT record lies below them.
 *
 * <p>A record at {@code _acme-challenge.shop} makes {@code shop} exist, and {@code *} then no longer answers for it or
 * for any name below it (RFC 4592). So {@code shop} and {@code *.shop} first become aliases of a name that {@code *}
 * still answers. An alias gives all types of records and follows every change of the wildcard, so that it also does no
 * harm if it is left behind.
 *
 * <p>Several orders may need the same aliases. Each adds a mark with its own value, and the order that removes the last
 * mark removes the aliases in the same update.
 */
record WildcardPreservingCnames(DynamicUpdateClient zone) {
    private static final String MARKS = "_outrider-order.";
    private static final String MARK = "outrider order=";
    private static final String TARGET = "outrider-wildcard.";
    private static final int TTL = 10;

    /** Adds the aliases that the text needs, from the top down. Call it before the text is added. */
    void add(TxtRecordClient.Text text) throws IOException {
        List<String> hidden = new ArrayList<>();
        for (String name : above(text)) {
            // The marks are read twice, because another node may add or remove its aliases between two queries.
            if (marks(name).isEmpty()
                    && !isAnsweredByWildcard(name)
                    && marks(name).isEmpty()) {
                break;
            }
            hidden.addFirst(name);
        }
        for (String name : hidden) {
            String target =
                    TARGET + hidden.getFirst().substring(hidden.getFirst().indexOf('.') + 1);
            try {
                Update update = zone.begin();
                update.add(DnsRecords.alias(name, target, TTL));
                update.add(DnsRecords.alias("*." + name, target, TTL));
                update.add(mark(name, text));
                zone.update(update);
            } catch (IOException failed) {
                throw new IOException(
                        "the TXT record for DNS-01 would stop " + name
                                + " from resolving through the zone's wildcard record."
                                + " A temporary CNAME would prevent that, but it cannot be added: "
                                + failed.getMessage(),
                        failed);
            }
        }
    }

    /** Removes the aliases that no other text needs, from the bottom up. Call it after the text is removed. */
    void remove(TxtRecordClient.Text text) throws IOException {
        for (String name : above(text)) {
            Record mark = mark(name, text);
            Update last = zone.begin();
            last.present(DnsRecords.withoutTtl(mark));
            last.delete(mark);
            last.delete(DnsRecords.name(name), Type.CNAME);
            last.delete(DnsRecords.name("*." + name), Type.CNAME);
            if (marks(name).contains(DnsRecords.text(mark)) && !zone.update(last)) {
                Update notLast = zone.begin();
                notLast.delete(mark);
                zone.update(notLast);
            }
        }
    }

    /** Returns the names between the text's and the zone's, the longest first. */
    private List<String> above(TxtRecordClient.Text text) {
        return CloudflareZone.above(text.name()).stream()
                .skip(1)
                .filter(name -> name.endsWith("." + zone.zone()))
                .toList();
    }

    private static Record mark(String name, TxtRecordClient.Text text) throws IOException {
        return DnsRecords.text(MARKS + name, MARK + text.value(), TTL);
    }

    private List<String> marks(String name) throws IOException {
        return zone.query(MARKS + name, Type.TXT).stream()
                .map(DnsRecords::text)
                .filter(text -> text.startsWith(MARK))
                .toList();
    }

    /** Only an update's prerequisite can tell a name's own records from those of a wildcard. */
    private boolean isAnsweredByWildcard(String name) throws IOException {
        for (int type : List.of(Type.A, Type.AAAA, Type.MX)) {
            if (!zone.answers(name, type).isEmpty()) {
                Update exists = zone.begin();
                exists.present(DnsRecords.name(name));
                return !zone.update(exists);
            }
        }
        return false;
    }
}
