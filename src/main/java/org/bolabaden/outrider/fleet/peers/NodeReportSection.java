package org.bolabaden.outrider.fleet.peers;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.ReportSection;

/** A feature's part of this node's {@link NodeReport}. */
@FunctionalInterface
public interface NodeReportSection extends ReportSection {
    NodeReport addTo(NodeReport report);

    static Optional<ReportSection> of(NodeReportSection section) {
        return Optional.of(section);
    }
}
