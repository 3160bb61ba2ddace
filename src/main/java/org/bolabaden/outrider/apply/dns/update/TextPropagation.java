package org.bolabaden.outrider.apply.dns.update;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Waits until the public name servers of a zone have new TXT records. They are queried directly, so that no resolver
 * caches that a record was missing.
 *
 * @param port the port at which they answer
 * @param longest how long a server may lag behind
 * @param blind how long to wait if none of them can be queried from this node
 */
public record TextPropagation(int port, Duration longest, Duration blind) {
    public static final TextPropagation PUBLIC = new TextPropagation(53, Duration.ofMinutes(2), Duration.ofSeconds(30));

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MOST_SERVERS = 13;

    /** Returns when every server that answers has all the records. */
    public void await(ZoneTexts zone, List<ZoneTexts.Text> texts) throws ZoneException, InterruptedException {
        Deadline end = Deadline.after(longest);
        boolean seen = false;
        for (String host : zone.nameServers(texts.getFirst().name()).stream()
                .filter(HostName::isValid)
                .limit(MOST_SERVERS)
                .toList()) {
            seen |= await(host, texts, end);
        }
        if (!seen) {
            Thread.sleep(blind);
        }
    }

    /** Waits until one name server has the TXT records. Returns false if it cannot be queried. */
    private boolean await(String host, List<ZoneTexts.Text> texts, Deadline end)
            throws ZoneException, InterruptedException {
        NameServer server = new NameServer(new Endpoint(host, port));
        try {
            for (ZoneTexts.Text text : texts) {
                while (!has(server, text)) {
                    if (end.hasPassed()) {
                        throw ZoneException.because("the name server " + host + " does not have " + text.name()
                                + " after " + longest.toSeconds() + " s");
                    }
                    Thread.sleep(PAUSE);
                }
            }
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    private static boolean has(NameServer server, ZoneTexts.Text text) throws IOException {
        WireMessage.Answer answer = server.query(text.name(), WireRecord.TXT, Optional.empty());
        // A server that refuses, or has lost the zone, is skipped, as resolvers skip it too.
        if (answer.rcode() != 0 && !NameServer.words(answer.rcode()).equals("NXDOMAIN")) {
            throw new IOException(NameServer.words(answer.rcode()));
        }
        return answer.answers().stream()
                .anyMatch(record ->
                        record.type() == WireRecord.TXT && record.text().equals(text.value()));
    }
}
