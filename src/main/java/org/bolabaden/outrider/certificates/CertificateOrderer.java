package org.bolabaden.outrider.certificates;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the stage asks of the part that orders certificates. No call may block. */
public interface CertificateOrderer {
    /** Orders nothing. */
    CertificateOrderer NONE = new CertificateOrderer() {
        @Override
        public void changed() {}

        @Override
        public List<Order> orders() {
            return List.of();
        }

        @Override
        public List<NameSet> renew(Optional<String> name) {
            return List.of();
        }
    };

    /**
     * A set of names that the fleet orders, as an operator sees it.
     *
     * @param state what happens now or next, such as "birch is ordering it"; empty: nothing
     * @param due when the next order is due
     * @param failure the last failure in the fleet, until an order succeeds
     */
    record Order(NameSet names, String state, Optional<Instant> due, Optional<Failure> failure) {}

    /** An order that failed, and what the operator can do. */
    record Failure(String node, Instant at, String reason, String remedy) {}

    /** What this node holds has changed, or what a peer tells, or whether a peer answers. */
    void changed();

    /** Every set of names that is wanted. */
    List<Order> orders();

    /**
     * Has this node order now, whether or not it is due.
     *
     * @param name a host name; empty: every set
     * @return the sets that will be ordered
     */
    List<NameSet> renew(Optional<String> name);
}
