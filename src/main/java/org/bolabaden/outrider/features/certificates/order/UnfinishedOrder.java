package org.bolabaden.outrider.features.certificates.order;

import java.time.Instant;
import org.bolabaden.outrider.features.certificates.order.acme.OrderHandle;

/**
 * An order that the CA may still complete.
 *
 * @param account the {@link AcmeAccount#id} of the account that has placed it
 * @param challenge the type of its challenges
 * @param renews the fingerprint of the certificate that the fleet had for its names; empty if it had none
 */
record UnfinishedOrder(OrderHandle handle, String account, String challenge, String renews, Instant since) {}
