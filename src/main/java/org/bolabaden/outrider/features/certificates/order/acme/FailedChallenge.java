package org.bolabaden.outrider.features.certificates.order.acme;

import java.util.Optional;

/**
 * What is known of a failed challenge, for choosing the time and the kind of the next one.
 *
 * @param byDns whether it was DNS-01
 * @param promising whether the same challenge may pass the next time, as when only one of a name's addresses is dead
 * @param test what the self-test of HTTP-01 saw, if it failed too
 */
public record FailedChallenge(boolean byDns, boolean promising, Optional<Http01SelfTestResult.Digest> test) {}
