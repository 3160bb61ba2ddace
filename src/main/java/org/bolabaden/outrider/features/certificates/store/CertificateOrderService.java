package org.bolabaden.outrider.features.certificates.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** The part that orders certificates, as the other stages use it. No method may block. */
public interface CertificateOrderService {
    /**
     * A set of names that the fleet orders, as it is shown to an operator.
     *
     * @param state what happens now or next, such as "birch is ordering it"; "" if nothing does
     * @param due when the next order is due
     * @param failure the last failure in the fleet, until an order succeeds
     * @param skipped true if no certificate is expected for these names; the state says why
     */
    record Order(
            CertificateNames names, String state, Optional<Instant> due, Optional<Failure> failure, boolean skipped) {
        /** Creates the order of a certificate that is expected. */
        public Order(CertificateNames names, String state, Optional<Instant> due, Optional<Failure> failure) {
            this(names, state, due, failure, false);
        }
    }

    /** An order that failed, and what the operator can do. */
    record Failure(String node, Instant at, String reason, String remedy) {}

    /**
     * Called when this node's certificates, the required names, a peer's report, or a peer's reachability has changed.
     */
    void changed();

    /** Returns the state of every set of names that needs a certificate. */
    List<Order> orders();

    /**
     * Makes this node order certificates now, whether or not they are due.
     *
     * @param name a host name; empty: every set
     * @return the sets that will be ordered
     */
    List<CertificateNames> renew(Optional<String> name);
}
