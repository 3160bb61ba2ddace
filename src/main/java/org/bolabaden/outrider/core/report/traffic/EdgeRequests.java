package org.bolabaden.outrider.core.report.traffic;

import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.observe.RequestCounts;

/** The requests that a proxy other than HAProxy has counted. */
public interface EdgeRequests {
    /** Returns true if that proxy's counters can be read. */
    boolean isUp();

    /** Has the counters read anew. Blocks. */
    void refresh();

    /** Returns the clients' requests of each service since the last call. Calls never overlap. */
    Map<ServiceName, RequestCounts> grown(Registry registry);
}
