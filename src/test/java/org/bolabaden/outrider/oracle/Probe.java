package org.bolabaden.outrider.oracle;

import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.Visit;

/** A request, and where it comes from. */
record Probe(Source source, Visit visit) {
    boolean asksToStripForwardedHeaders() {
        return visit.headers().getOrDefault("Connection", "").contains("X-Forwarded-For");
    }

    @Override
    public String toString() {
        return source + " " + visit;
    }
}
