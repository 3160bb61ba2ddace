package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalWindow;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;

/** Let's Encrypt as its page on rate limits describes it: each limit is a bucket that refills evenly. */
final class LetsEncryptModel {
    static final String DIRECTORY = CertificateSettings.LETS_ENCRYPT.toString();

    /** Each limit that an order has met. */
    final List<String> limitsMet = new ArrayList<>();

    final List<Issue> issues = new ArrayList<>();
    final List<Instant> failedValidations = new ArrayList<>();
    boolean down;
    /** The type of the problem with which a validation fails. */
    String problem = "caa";

    Predicate<CertificateNames> failsValidation = names -> false;

    private final Duration life;
    private final Random random;
    private final Map<String, Instant> fullAt = new HashMap<>();
    private final Set<String> replaced = new HashSet<>();
    private final Map<String, RenewalWindow> moved = new HashMap<>();

    /** @param exempt whether it was a renewal by ARI */
    record Issue(Instant at, CertificateMetadata certificate, boolean exempt) {}

    LetsEncryptModel(Duration life, Random random) {
        this.life = life;
        this.random = random;
    }

    /** Two percent of the life, around two thirds of it or around half of a short one. */
    RenewalWindow window(CertificateMetadata certificate) {
        Instant middle = certificate.notAfter().minus(life.dividedBy(life.toDays() < 10 ? 2 : 3));
        return moved.getOrDefault(
                certificate.fingerprint(),
                new RenewalWindow(middle.minus(life.dividedBy(100)), middle.plus(life.dividedBy(100))));
    }

    /** As before a revocation. */
    void wantsRenewed(CertificateMetadata certificate, Instant now) {
        moved.put(certificate.fingerprint(), new RenewalWindow(now.minusSeconds(3_600), now));
    }

    CertificateMetadata order(
            NodeName account, CertificateNames names, Optional<CertificateMetadata> replaces, Instant now)
            throws OrderException {
        boolean exempt = replaces.filter(old -> old.origin().node().equals(account))
                .filter(old -> !replaced.contains(old.fingerprint()))
                .map(this::window)
                .filter(window -> !now.isBefore(window.start()) && !now.isAfter(window.end()))
                .isPresent();
        boolean renewal =
                issues.stream().anyMatch(issue -> issue.certificate().names().equals(names));
        if (!exempt && !renewal) {
            take("orders of " + account, 300, Duration.ofSeconds(36), now);
        }
        if (failsValidation.test(names)) {
            failedValidations.add(now);
            take("failed validations of " + names + " by " + account, 5, Duration.ofMinutes(12), now);
            throw new OrderException(OrderException.Kind.REFUSED, "the validation failed", "mend it", Duration.ZERO)
                    .ofProblem(problem);
        }
        if (!exempt) {
            take("certificates for " + names, 5, Duration.ofHours(34), now);
        }
        if (!exempt && !renewal) {
            String[] labels = names.names().getFirst().split("\\.");
            take("certificates below " + labels[labels.length - 2], 50, Duration.ofMinutes(202), now);
        }
        replaces.ifPresent(old -> replaced.add(old.fingerprint()));
        return issue(account, names, exempt, now);
    }

    private CertificateMetadata issue(NodeName account, CertificateNames names, boolean exempt, Instant now) {
        byte[] fingerprint = new byte[32];
        random.nextBytes(fingerprint);
        Instant from = now.minus(Duration.ofHours(1));
        CertificateMetadata certificate = new CertificateMetadata(
                names,
                from,
                from.plus(life),
                HexFormat.of().formatHex(fingerprint),
                CertificateOrigin.orderedBy(account),
                0);
        issues.add(new Issue(now, certificate, exempt));
        return certificate;
    }

    private void take(String limit, int capacity, Duration refill, Instant now) throws OrderException {
        Instant full =
                Collections.max(List.of(fullAt.getOrDefault(limit, now), now)).plus(refill);
        Duration early = Duration.between(now.plus(refill.multipliedBy(capacity)), full);
        if (early.isPositive()) {
            limitsMet.add(now + ": " + limit);
            throw new OrderException(OrderException.Kind.REFUSED, "too many " + limit, "wait", early);
        }
        fullAt.put(limit, full);
    }
}
