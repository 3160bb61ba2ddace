package org.bolabaden.outrider.oracle.exposure;

/** The ways in which an answer breaks the {@link Rules}. */
enum Breach {
    PRIVATE_NODE("a public node gives a stranger a private node's site"),
    PRIVATE_NAME("a stranger gets a name with a private ending from another node"),
    PAST_THE_LABELS("a client whom the container's own host refuses gets in"),
    PAST_THE_LABELS_BY_THE_LIST("a client whom the container's own host refuses gets in by services.yaml"),
    PAST_THE_ENTRY("a client whom the entry of services.yaml refuses gets in at a node without the container"),
    OPEN_COPY("a client reaches the open one of two copies"),
    REFUSED("a client is refused without a reason");

    private final String text;

    Breach(String text) {
        this.text = text;
    }

    /** The others may last until the nodes have heard of each other's containers. */
    boolean countsAtOnce() {
        return this != OPEN_COPY && this != REFUSED;
    }

    @Override
    public String toString() {
        return name() + ": " + text;
    }
}
