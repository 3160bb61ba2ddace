package org.bolabaden.outrider.core.config;

import java.util.Locale;

/** How new requests or sessions are spread over the servers of a pool; HAProxy's algorithms of the same names. */
public enum BalanceAlgorithm {
    ROUNDROBIN,
    LEASTCONN;

    /** Returns the algorithm's name as services.yaml spells it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
