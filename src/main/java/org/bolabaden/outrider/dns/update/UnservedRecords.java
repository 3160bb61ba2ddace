package org.bolabaden.outrider.dns.update;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells for which of its records this node lacks a certificate that visitors accept. */
@FunctionalInterface
public interface UnservedRecords {
    /**
     * Never blocks.
     *
     * @return why, for each such name; empty: it is not known yet, and the zone is left alone
     */
    Optional<Map<String, String>> among(List<String> names);
}
