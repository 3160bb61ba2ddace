package org.bolabaden.outrider.oracle;

import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;

/** A request, and where it comes from. */
record Probe(Source source, ClientRequest visit) {
    boolean asksToStripForwardedHeaders() {
        return visit.headers().getOrDefault("Connection", "").contains("X-Forwarded-For");
    }

    @Override
    public String toString() {
        return source + " " + visit;
    }
}
