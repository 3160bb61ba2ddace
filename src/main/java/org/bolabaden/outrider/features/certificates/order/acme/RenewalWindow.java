package org.bolabaden.outrider.features.certificates.order.acme;

import java.time.Instant;

/** When the CA wants a certificate renewed (RFC 9773). */
public record RenewalWindow(Instant start, Instant end) {}
