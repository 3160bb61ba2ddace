package org.bolabaden.outrider.features.frontdoor.checks;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber.Target;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The one monitor of the certificates that proxies show. A handshake with this node's proxy is made once, and its
 * result serves three purposes: the faults that clients meet, the expiry dates and DNS records of
 * {@link ProxyCertificateInventory}, and the health checks of {@link HealthRecheckOnCertificateChange}. Only the thread
 * of {@link FrontDoorStage} may use it.
 */
public final class ProxyCertificateMonitor {
    private final TlsHandshakeProber handshakes;
    private final ProxyCertificateInventory inventory;
    private final HealthRecheckOnCertificateChange backends;
    private final CertificateTrustCache trust = new CertificateTrustCache();
    private List<HttpsName> served = List.of();
    private List<Target> edgeTargets = List.of();
    private Map<ServedHostName, RequestPathStepFault> faults = Map.of();
    private Set<Target> faultless = Set.of();
    private boolean anyFault;
    private long judgedChanges;
    // The certificates that were judged last are all valid between these instants.
    private Instant validFrom = Instant.MIN;
    private Instant validUntil = Instant.MAX;

    /**
     * A served name at one of the proxies that serve it over HTTPS.
     *
     * @param proxy the proxy's name, for messages
     */
    record HttpsName(ServedHostName name, String proxy, Endpoint address) {
        Target target() {
            return new Target(address, name.host());
        }
    }

    ProxyCertificateMonitor(
            TlsHandshakeProber handshakes,
            ProxyCertificateInventory inventory,
            HealthRecheckOnCertificateChange backends) {
        this.handshakes = handshakes;
        this.inventory = inventory;
        this.backends = backends;
    }

    /**
     * Makes the handshakes that are due, and returns the names whose certificates have a confirmed fault. Most calls
     * find nothing due, and return the last result. Blocks for some seconds at most.
     *
     * @param caFiles the files with the CAs that clients trust beside the system's
     */
    Map<ServedHostName, RequestPathStepFault> check(List<HttpsName> names, List<Path> caFiles) {
        boolean changed = follow(names, inventory.targets());
        if (changed || anyFault || handshakes.isDue() || !inventory.isSettled()) {
            inventory.doubtful().forEach(handshakes::retry);
            backends.compareWith(handshakes.run());
            inventory.update(edgeTargets, handshakes);
            boolean otherTrust = trust.follow(caFiles);
            if (changed || anyFault || otherTrust || handshakes.changes() != judgedChanges || isOutOfDate()) {
                judge();
            }
        }
        backends.verifyInTurn(this::faultlessChain);
        return faults;
    }

    /** Returns true if no handshake waits, and no response is expected to change. */
    boolean isAtRest() {
        return !anyFault && !handshakes.isDue() && inventory.isSettled();
    }

    /** Gives the schedule the targets of both lists, and returns true if one of the lists has changed. */
    private boolean follow(List<HttpsName> names, List<Target> ofEdge) {
        boolean changed = !names.equals(served) || !ofEdge.equals(edgeTargets);
        served = names;
        edgeTargets = ofEdge;
        if (changed) {
            // The edge's names come first, because a new node waits for them before it enters DNS.
            Set<Target> targets = new LinkedHashSet<>(ofEdge);
            names.forEach(name -> targets.add(name.target()));
            handshakes.follow(targets);
        }
        return changed;
    }

    private boolean isOutOfDate() {
        Instant now = Instant.now();
        return now.isBefore(validFrom) || now.isAfter(validUntil);
    }

    private void narrowValidity(PresentedCertificateChain faultless) {
        X509Certificate leaf = faultless.chain().getFirst();
        validFrom = Collections.max(List.of(validFrom, leaf.getNotBefore().toInstant()));
        validUntil = Collections.min(List.of(validUntil, leaf.getNotAfter().toInstant()));
    }

    private void judge() {
        Map<ServedHostName, RequestPathStepFault> confirmed = new LinkedHashMap<>();
        Set<Target> good = new HashSet<>();
        Instant now = Instant.now();
        anyFault = false;
        judgedChanges = handshakes.changes();
        validFrom = Instant.MIN;
        validUntil = Instant.MAX;
        for (HttpsName name : served) {
            Target target = name.target();
            Optional<TlsHandshakeProber.Result> result = handshakes.of(target);
            Optional<PresentedCertificateChain> shown = result.flatMap(TlsHandshakeProber.Result::shown);
            if (shown.isEmpty()) {
                continue;
            }
            Optional<RequestPathStepFault> fault =
                    PresentedCertificateValidator.of(name.proxy(), target.host(), shown.get(), trust::isTrusted, now);
            anyFault |= fault.isPresent();
            if (fault.isEmpty()) {
                good.add(target);
                narrowValidity(shown.get());
            } else if (result.orElseThrow().confirmed()) {
                confirmed.putIfAbsent(name.name(), fault.get());
            } else {
                handshakes.confirm(target);
            }
        }
        faults = confirmed;
        faultless = good;
    }

    private Optional<PresentedCertificateChain> faultlessChain(Target target) {
        return faultless.contains(target)
                ? handshakes.of(target).flatMap(TlsHandshakeProber.Result::shown)
                : Optional.empty();
    }

    /**
     * Remembers which certificate chains a known CA has signed, since finding that out reads files. Not thread-safe.
     */
    static final class CertificateTrustCache {
        private static final Duration KEPT = Duration.ofMinutes(10);

        private final Map<PresentedCertificateChain, Boolean> trusted = new HashMap<>();
        private List<Path> files = List.of();
        private List<FileAttributesFingerprint> versions = List.of();
        private Deadline outdated = Deadline.after(KEPT);

        /**
         * Sets the files with the user's CAs. All results are forgotten if a file has changed, or they are old.
         *
         * @return true if the results were forgotten
         */
        boolean follow(List<Path> caFiles) {
            List<FileAttributesFingerprint> now =
                    caFiles.stream().map(FileAttributesFingerprint::of).toList();
            if (!caFiles.equals(files) || !now.equals(versions) || outdated.hasPassed()) {
                files = caFiles;
                versions = now;
                outdated = Deadline.after(KEPT);
                trusted.clear();
                return true;
            }
            return false;
        }

        boolean isTrusted(PresentedCertificateChain chain) {
            return trusted.computeIfAbsent(chain, _ -> PresentedCertificateValidator.isTrusted(chain, files));
        }
    }
}
