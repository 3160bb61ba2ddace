package org.bolabaden.outrider.oracle.exposure;

/**
 * What a visit got.
 *
 * @param servedBy the node whose container answered, or 0 if no container did
 */
record Answer(Visit visit, int status, int servedBy) {
    boolean isServed() {
        return servedBy > 0;
    }

    @Override
    public String toString() {
        return visit + ", and gets " + status + (isServed() ? " from the copy on node " + servedBy : "");
    }
}
