package org.bolabaden.outrider.peers;

import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.observe.Worded;
import org.bolabaden.outrider.registry.NodeName;

/**
 * Another node's sidecar, as it is seen from here. Immutable; times are those of this machine.
 *
 * @param node which
 * @param url where it is asked
 * @param contact whether it answers
 * @param since since when it does, or does not; at first: since when it is asked
 * @param failures how many questions in a row had no good answer
 * @param heard when the last good answer came; empty: none came since this process began
 * @param fault why the last question had no good answer; empty: it had one, or none was asked
 * @param view what it said last, even if that was to an earlier process; empty: nothing yet
 * @param sentToken whether it is sent the token of {@code peers.token_file} itself, as earlier releases want it
 * @param relay the peer that passes its reports on while it does not answer this node's own questions
 * @param mistaken whether the last question had a wrong answer, such as another node's. That is no missing link, and no peer covers it up
 */
public record Peer(
        NodeName node,
        URI url,
        Contact contact,
        Instant since,
        int failures,
        Optional<Instant> heard,
        Optional<String> fault,
        Optional<NodeReport> view,
        boolean sentToken,
        Optional<NodeName> relay,
        boolean mistaken) {
    // As a backend: one lost packet, or a restart, is no news.
    static final int FALL = 3;
    // A store that was emptied has everybody back within an interval.
    static final int FALL_OF_KEYS = 2;
    // A whole fleet that starts takes some seconds.
    static final int FALL_AT_FIRST = 6;

    /** Whether a peer answers. */
    public enum Contact implements Worded {
        /** It has not been asked often enough to tell. */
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
                false,
                Optional.empty(),
                false);
    }

    /** Whether it answers. */
    public boolean up() {
        return contact == Contact.UP;
    }

    Peer at(URI other) {
        return new Peer(node, other, contact, since, failures, heard, fault, view, sentToken, relay, mistaken);
    }

    Peer sentToken(boolean itself) {
        return new Peer(node, url, contact, since, failures, heard, fault, view, itself, relay, mistaken);
    }

    Peer answered(Optional<NodeReport> news, Instant now) {
        Peer heard = new Peer(
                node,
                url,
                contact,
                since,
                0,
                Optional.of(now),
                fault,
                latest(news, now),
                sentToken,
                Optional.empty(),
                mistaken);
        return heard.become(Contact.UP, now, 0, Optional.empty());
    }

    /** Another peer has passed its report on. That counts only while this node's own questions fail. */
    Peer relayed(NodeName by, Optional<NodeReport> news, Instant now) {
        Peer heard = new Peer(
                node,
                url,
                contact,
                since,
                failures,
                Optional.of(now),
                fault,
                latest(news, now),
                sentToken,
                Optional.of(by),
                mistaken);
        return failures == 0 || mistaken ? this : heard.become(Contact.UP, now, failures, fault);
    }

    /** The peer that passed its reports on does so no longer. */
    Peer unrelayed(Instant now) {
        Peer alone = new Peer(
                node, url, contact, since, failures, heard, fault, view, sentToken, Optional.empty(), mistaken);
        return relay.isEmpty() ? this : alone.become(failures >= FALL ? Contact.DOWN : contact, now, failures, fault);
    }

    /** The peer by way of which it is heard, once it would otherwise count as down. */
    public Optional<NodeName> heardOnlyBy() {
        return relay.filter(any -> failures >= FALL);
    }

    /** Whether its last answer to this node's own question was good. */
    public boolean answersDirectly() {
        return up() && failures == 0;
    }

    private Optional<NodeReport> latest(Optional<NodeReport> news, Instant now) {
        return news.map(report -> report.heardAt(now, view)).or(() -> view);
    }

    private Peer become(Contact next, Instant now, int misses, Optional<String> why) {
        return new Peer(
                node, url, next, next == contact ? since : now, misses, heard, why, view, sentToken, relay, mistaken);
    }

    Peer failed(String why, Instant now) {
        return failed(why, now, contact == Contact.UNKNOWN ? FALL_AT_FIRST : FALL);
    }

    /** The same after a question had no answer, or a wrong one. */
    Peer failed(String why, boolean wrongAnswer, Instant now) {
        Peer judged = new Peer(
                node,
                url,
                contact,
                since,
                failures,
                heard,
                fault,
                view,
                sentToken,
                relay.filter(any -> !wrongAnswer),
                wrongAnswer);
        return judged.failed(why, now);
    }

    /** Its key is not in the store. */
    Peer absent(Instant now) {
        return failed("it says nothing in the store: it does not run, or does not reach the store", now, FALL_OF_KEYS);
    }

    /** Nobody can tell: the store is out of reach. */
    Peer unknown(String why, Instant now) {
        return become(Contact.UNKNOWN, now, 0, Optional.of(why));
    }

    private Peer failed(String why, Instant now, int limit) {
        return become(
                failures + 1 >= limit && relay.isEmpty() ? Contact.DOWN : contact, now, failures + 1, Optional.of(why));
    }
}
