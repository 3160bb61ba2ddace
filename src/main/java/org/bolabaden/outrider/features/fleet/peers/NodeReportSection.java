package org.bolabaden.outrider.features.fleet.peers;

/** A feature's part of this node's {@link NodeReport}. Each bean of this type is asked. */
@FunctionalInterface
public interface NodeReportSection {
    NodeReport addTo(NodeReport report);
}
