package org.bolabaden.outrider.oracle.exposure;

import java.util.List;

/**
 * What a visit got.
 *
 * @param servedBy the node whose container answered, or 0 if no container did
 * @param seenAs the addresses that the application may take for the client's
 */
record Answer(Visit visit, int status, int servedBy, List<String> seenAs) {
    boolean isServed() {
        return servedBy > 0;
    }

    @Override
    public String toString() {
        return visit + ", and gets " + status
                + (isServed() ? " from the copy on node " + servedBy + ", which sees " + seenAs : "");
    }
}
