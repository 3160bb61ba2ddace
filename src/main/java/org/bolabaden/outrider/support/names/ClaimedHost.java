package org.bolabaden.outrider.support.names;

/**
 * The host that a container claims by its labels.
 *
 * @param text as users, peers and stored files have it
 */
public record ClaimedHost(String text) implements Comparable<ClaimedHost> {

    /** Returns true if a request for that host name, in lower case, is one for this host. */
    public boolean covers(String name) {
        return text.equals(name);
    }

    @Override
    public int compareTo(ClaimedHost other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
