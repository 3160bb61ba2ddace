package org.bolabaden.outrider.features.certificates.order.acme;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Asks the CA for its time, and for when each certificate should be renewed. One thread asks, and any
 * thread may read the results.
 */
public final class RenewalInfoPoller {
    // The pauses between requests for renewal information follow RFC 9773, 4.3.2.
    private static final Duration USUAL_PAUSE = Duration.ofHours(6);
    private static final Duration MIN_PAUSE = Duration.ofMinutes(1);
    private static final Duration MAX_PAUSE = Duration.ofDays(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(30);

    private final AcmeClient client;
    private final AcmeServerClock clock;
    private final Map<String, RenewalWindow> windows = new ConcurrentHashMap<>();
    // For each certificate, the time at which the CA is next asked for its renewal window.
    private final Map<String, Deadline> nextWindowRequest = new HashMap<>();
    private Deadline nextTime = Deadline.now();
    private long askedAt = System.nanoTime();
    private Instant askedWhen = Instant.EPOCH;

    public RenewalInfoPoller(AcmeClient client, AcmeServerClock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns the CA's time in whole seconds, the precision that reports use. */
    public Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    public Map<String, RenewalWindow> windows() {
        return Map.copyOf(windows);
    }

    /**
     * Returns whether the CA's time should be fetched again: after six hours, or as soon as this node's clock
     * has jumped.
     */
    public boolean isTimeOld() {
        return nextTime.hasPassed()
                || AcmeServerClock.differ(askedWhen.plusNanos(System.nanoTime() - askedAt), clock.instant());
    }

    public void askTime() throws OrderException {
        nextTime = Deadline.after(AFTER_FAILURE);
        try {
            clock.set(client.time());
            nextTime = Deadline.after(USUAL_PAUSE);
        } finally {
            askedAt = System.nanoTime();
            askedWhen = clock.instant();
        }
    }

    /**
     * Asks for the renewal window of one of the certificates, if one is due.
     *
     * @return whether it asked
     */
    public boolean askOneWindow(List<CertificateWithKey> held) {
        Set<String> present = held.stream()
                .map(certificate -> certificate.metadata().fingerprint())
                .collect(Collectors.toSet());
        windows.keySet().retainAll(present);
        nextWindowRequest.keySet().retainAll(present);
        Optional<CertificateWithKey> due = held.stream()
                .filter(certificate -> nextWindowRequest
                        .getOrDefault(certificate.metadata().fingerprint(), Deadline.now())
                        .hasPassed())
                .findFirst();
        due.ifPresent(certificate ->
                nextWindowRequest.put(certificate.metadata().fingerprint(), Deadline.after(ask(certificate))));
        return due.isPresent();
    }

    /**
     * Asks for a certificate's renewal window, and returns the pause before the next request. Without a response, the
     * last window or the certificate's dates decide.
     */
    private Duration ask(CertificateWithKey certificate) {
        Optional<String> id = RenewalInfoCertificateId.of(certificate.chain().getFirst());
        if (id.isEmpty() || certificate.metadata().isExpired(now())) {
            return MAX_PAUSE;
        }
        try {
            AcmeClient.Suggestion suggestion = client.suggestion(id.get());
            suggestion
                    .window()
                    .ifPresent(window -> windows.put(certificate.metadata().fingerprint(), window));
            return TimeMinMax.max(
                    MIN_PAUSE, TimeMinMax.min(suggestion.askAgain().orElse(USUAL_PAUSE), MAX_PAUSE));
        } catch (OrderException unanswered) {
            return TimeMinMax.max(AFTER_FAILURE, TimeMinMax.min(unanswered.retryAfter(), MAX_PAUSE));
        }
    }
}
