package org.bolabaden.outrider.features.fleet.peers;

import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * Another node's sidecar, as this node sees it. Immutable; times are by this machine's clock.
 *
 * @param url where the peer is asked
 * @param contact whether it answers
 * @param since when {@code contact} last changed; at first, when this node began to ask
 * @param failures how many requests in a row had no good response
 * @param heard when the last good response came; empty if none came since this process began
 * @param fault why the last request had no good response; empty if it had one, or none was sent
 * @param lastReport its last report, even one that an earlier process received; empty if there is none yet
 * @param relay the peer that passes its reports on while it does not answer this node's own requests
 * @param wrongResponse true if the last request had a wrong response, such as another node's. That is no broken link,
 *     so no relay hides it
 */
public record Peer(
        NodeName node,
        URI url,
        Contact contact,
        Instant since,
        int failures,
        Optional<Instant> heard,
        Optional<String> fault,
        Optional<NodeReport> lastReport,
        Optional<NodeName> relay,
        boolean wrongResponse) {
    // A peer counts as down after three failures in a row, like a backend, so that one lost packet or a restart is not
    // reported.
    static final int FALL = 3;
    // A peer counts as down when its key is missing twice. After a store was emptied, all keys are back within one
    // interval.
    static final int FALL_OF_KEYS = 2;
    // A peer that has not answered yet is allowed more failures, because a whole fleet takes some seconds to start.
    static final int FALL_AT_FIRST = 6;

    /** Whether a peer answers. */
    public enum Contact implements LowerCaseEnum {
        /** The peer has not been asked often enough to tell whether it is up. */
        UNKNOWN,
        UP,
        DOWN
    }

    static Peer first(NodeName node, URI url, Instant now, Optional<NodeReport> remembered) {
        return new Peer(
                node,
                url,
                Contact.UNKNOWN,
                now,
                0,
                Optional.empty(),
                Optional.empty(),
                remembered,
                Optional.empty(),
                false);
    }

    /** Returns true if the peer answers, directly or through a relay. */
    public boolean up() {
        return contact == Contact.UP;
    }

    Peer at(URI other) {
        return new Peer(node, other, contact, since, failures, heard, fault, lastReport, relay, wrongResponse);
    }

    /** Returns true if only the time of the last response differs. */
    boolean isAsBefore(Peer before) {
        return heard.isPresent() == before.heard.isPresent()
                && before.equals(new Peer(
                        node, url, contact, since, failures, before.heard, fault, lastReport, relay, wrongResponse));
    }

    Peer answered(Optional<NodeReport> report, Instant now) {
        Peer heard = new Peer(
                node,
                url,
                contact,
                since,
                0,
                Optional.of(now),
                fault,
                latest(report, now),
                Optional.empty(),
                wrongResponse);
        return heard.become(Contact.UP, now, 0, Optional.empty());
    }

    /**
     * Returns this peer marked as up, because the node {@code by} has relayed its report. A relayed report counts
     * only while the peer is out of reach. It changes nothing if the peer answered this node's last request, even
     * wrongly.
     */
    Peer relayed(NodeName by, Optional<NodeReport> report, Instant now) {
        Peer heard = new Peer(
                node,
                url,
                contact,
                since,
                failures,
                Optional.of(now),
                fault,
                latest(report, now),
                Optional.of(by),
                wrongResponse);
        return failures == 0 || wrongResponse ? this : heard.become(Contact.UP, now, failures, fault);
    }

    /** Returns this peer after its relay has stopped passing its reports on. */
    Peer unrelayed(Instant now) {
        Peer alone = new Peer(
                node, url, contact, since, failures, heard, fault, lastReport, Optional.empty(), wrongResponse);
        return relay.isEmpty() ? this : alone.become(failures >= FALL ? Contact.DOWN : contact, now, failures, fault);
    }

    /** Returns the peer that relays this peer's reports, once this peer would otherwise count as down. */
    public Optional<NodeName> heardOnlyBy() {
        return failures >= FALL ? relay : Optional.empty();
    }

    /** Returns the peer's last report; empty if no good response has come since this process began. */
    public Optional<NodeReport> heardReport() {
        return heard.isPresent() ? lastReport : Optional.empty();
    }

    /** Returns true if the peer's last response to this node's own request was good. */
    public boolean answersDirectly() {
        return up() && failures == 0;
    }

    private Optional<NodeReport> latest(Optional<NodeReport> received, Instant now) {
        return received.map(report -> report.heardAt(now, lastReport)).or(() -> lastReport);
    }

    private Peer become(Contact next, Instant now, int misses, Optional<String> why) {
        return new Peer(
                node, url, next, next == contact ? since : now, misses, heard, why, lastReport, relay, wrongResponse);
    }

    Peer failed(String why, Instant now) {
        return failed(why, now, contact == Contact.UNKNOWN ? FALL_AT_FIRST : FALL);
    }

    /** Returns this peer after a request to it had no response, or a wrong one. */
    Peer failed(String why, boolean wrongResponse, Instant now) {
        Peer judged = new Peer(
                node,
                url,
                contact,
                since,
                failures,
                heard,
                fault,
                lastReport,
                wrongResponse ? Optional.empty() : relay,
                wrongResponse);
        return judged.failed(why, now);
    }

    /** Returns this peer after its key was found missing from the store. */
    Peer absent(Instant now) {
        return failed(
                "it has no report in the store (Redis or etcd), so it is stopped or cannot reach the" + " store",
                now,
                FALL_OF_KEYS);
    }

    /** Returns this peer with unknown contact, for the time in which the store is out of reach. */
    Peer unknown(String why, Instant now) {
        return become(Contact.UNKNOWN, now, 0, Optional.of(why));
    }

    private Peer failed(String why, Instant now, int limit) {
        return become(
                failures + 1 >= limit && relay.isEmpty() ? Contact.DOWN : contact, now, failures + 1, Optional.of(why));
    }
}
