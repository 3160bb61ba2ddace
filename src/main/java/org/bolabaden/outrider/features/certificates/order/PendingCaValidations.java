package org.bolabaden.outrider.features.certificates.order;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * Runs the validations of the placed orders side by side. One thread uses it, and any thread may {@linkplain #cancelAll
 * cancel} them.
 */
final class PendingCaValidations {
    private final Runnable ended;
    private final Map<CertificateNames, PendingCaValidation> running = new ConcurrentHashMap<>();

    /**
     * Starts no validation yet.
     *
     * @param ended is run whenever a validation has ended
     */
    PendingCaValidations(Runnable ended) {
        this.ended = ended;
    }

    void start(CertificateNames names, PendingCaValidation validation) {
        running.put(names, validation);
        validation.start(ended);
    }

    boolean isEmpty() {
        return running.isEmpty();
    }

    /** Returns true while a validation runs for which the nodes must take port 80. */
    boolean needPort() {
        return running.values().stream()
                .anyMatch(one -> !one.hasEnded() && one.solver().needsPort());
    }

    /** Removes a validation that has ended, and returns it. The caller must close its responses. */
    Optional<Map.Entry<CertificateNames, PendingCaValidation>> takeEnded() {
        Optional<Map.Entry<CertificateNames, PendingCaValidation>> one = running.entrySet().stream()
                .filter(entry -> entry.getValue().hasEnded())
                .findFirst();
        one.ifPresent(entry -> running.remove(entry.getKey()));
        return one;
    }

    /** Gives up the orders of all other certificates, and takes their responses away. */
    void keepOnly(Set<CertificateNames> kept) {
        Map.copyOf(running).forEach((names, validation) -> {
            if (!kept.contains(names)) {
                running.remove(names);
                validation.cancel();
                validation.solver().close();
            }
        });
    }

    /**
     * Ends all waits without calling the DNS provider. The TXT records are noted on disk, and the next start removes
     * them.
     */
    void cancelAll() {
        Map<CertificateNames, PendingCaValidation> all = Map.copyOf(running);
        running.clear();
        all.values().forEach(PendingCaValidation::cancel);
    }
}
