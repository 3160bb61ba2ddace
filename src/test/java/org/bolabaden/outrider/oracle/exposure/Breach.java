package org.bolabaden.outrider.oracle.exposure;

/** The ways in which an answer breaks the {@link Rules}. */
enum Breach {
    UNPUBLISHED("a stranger gets another node's site that no owner has published"),
    PRIVATE_SITE("a node that has not said that it is private serves another node's private site"),
    NODES_ADDRESS("an application sees a node's address in place of the client's"),
    PAST_THE_LABELS("a client whom the container's own host refuses gets in"),
    PAST_THE_LABELS_BY_THE_LIST("a client whom the container's own host refuses gets in by services.yaml"),
    PAST_THE_ENTRY("a client whom the entry of services.yaml refuses gets in at a node without the container"),
    OPEN_COPY("a client reaches the open one of two copies"),
    REFUSED("a client is refused without a reason"),
    HIDDEN("a published site refuses a stranger, and that node's status does not tell");

    private final String text;

    Breach(String text) {
        this.text = text;
    }

    /** The others may last until the nodes have heard of each other's containers. */
    boolean countsAtOnce() {
        return this != OPEN_COPY && this != REFUSED && this != HIDDEN;
    }

    @Override
    public String toString() {
        return name() + ": " + text;
    }
}
