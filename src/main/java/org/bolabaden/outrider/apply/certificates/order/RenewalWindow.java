package org.bolabaden.outrider.apply.certificates.order;

import java.time.Instant;

/** When the authority wants a certificate renewed (RFC 9773). */
record RenewalWindow(Instant start, Instant end) {}
