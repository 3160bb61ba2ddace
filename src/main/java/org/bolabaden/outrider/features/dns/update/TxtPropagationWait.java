package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.time.Deadline;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Waits until the public name servers of a zone have new TXT records. They are queried directly, so that no resolver
 * caches that a record was missing. What they answer is only a hint, since this node may be shown an inner view of the
 * zone.
 *
 * <p>One address may stand for many servers, and the CA asks from other places than this node. No query shows
 * whether those servers lag, so they get a margin of time.
 *
 * @param port the port at which they answer
 * @param maxLag how long a server may lag behind
 * @param unseenWait how long to wait in a hurry if no server shows the records to this node
 * @param margins how long to wait after the records were seen: at first, after one refusal, and so on
 */
public record TxtPropagationWait(int port, Duration maxLag, Duration unseenWait, List<Duration> margins) {
    public static final TxtPropagationWait PUBLIC = new TxtPropagationWait(
            53,
            Duration.ofMinutes(2),
            Duration.ofSeconds(20),
            List.of(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(2)));

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_SERVERS = 13;

    /**
     * Waits until every server that answers has all the records, or the time is over, and then for the margin.
     *
     * @param hurried whether to wait only briefly if no server shows them
     * @param refusals how many orders in a row may have failed for a missing record
     * @return the servers that answer and still lack a record
     */
    public List<String> await(TxtRecordClient zone, List<TxtRecordClient.Text> texts, boolean hurried, int refusals)
            throws InterruptedException {
        Deadline deadline = Deadline.after(maxLag);
        Deadline endIfUnseen = hurried ? Deadline.after(unseenWait) : deadline;
        List<String> lacking = new ArrayList<>(zone.nameServers(texts.getFirst().name()).stream()
                .filter(HostName::isValid)
                .limit(MAX_SERVERS)
                .toList());
        boolean seen = dropThoseThatHave(texts, lacking);
        while (seen ? !lacking.isEmpty() && !deadline.hasPassed() : !endIfUnseen.hasPassed()) {
            Thread.sleep(PAUSE);
            seen |= dropThoseThatHave(texts, lacking);
        }
        if (seen) {
            Thread.sleep(margins.get(Math.clamp(refusals, 0, margins.size() - 1)));
        }
        return List.copyOf(lacking);
    }

    /** Removes the servers that have all records or cannot be queried. Returns true if one has them. */
    private boolean dropThoseThatHave(List<TxtRecordClient.Text> texts, List<String> hosts) {
        boolean seen = false;
        for (String host : List.copyOf(hosts)) {
            try {
                if (hasAll(new NameServerClient(new Endpoint(host, port)), texts)) {
                    hosts.remove(host);
                    seen = true;
                }
            } catch (IOException silent) {
                hosts.remove(host);
            }
        }
        return seen;
    }

    private static boolean hasAll(NameServerClient server, List<TxtRecordClient.Text> texts) throws IOException {
        for (TxtRecordClient.Text text : texts) {
            if (!has(server, text)) {
                return false;
            }
        }
        return true;
    }

    private static boolean has(NameServerClient server, TxtRecordClient.Text text) throws IOException {
        Message response = server.query(text.name(), Type.TXT, Optional.empty());
        // A server that refuses, or has lost the zone, is skipped, as resolvers skip it too.
        if (response.getRcode() != 0 && response.getRcode() != Rcode.NXDOMAIN) {
            throw new IOException(NameServerClient.describe(response.getRcode()));
        }
        return response.getSection(Section.ANSWER).stream()
                .anyMatch(record -> DnsRecords.text(record).equals(text.value()));
    }
}
