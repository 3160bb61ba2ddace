package org.bolabaden.outrider.features.certificates.served;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.store.CertificateRanking;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;

/**
 * The certificates that this node's proxy presents, compared with those that it could present.
 *
 * <p>A node withdraws a public DNS record when other nodes are likely to serve its clients better. That is so if the
 * fleet has a valid certificate for one of the record's names and this node does not present it. It is also so if half
 * of the record's names have an expired certificate. A single forgotten name among many is not enough: all nodes but
 * one would withdraw, and no client would gain.
 *
 * @param results the handshake result for each name
 * @param held the fleet's certificates that this node has
 * @param atPeers those that its peers have
 */
public record CertificateComparison(
        Map<String, TlsHandshakeResult> results,
        List<CertificateMetadata> held,
        List<CertificateMetadata> atPeers,
        Instant now) {
    /** The names for which the fleet has a valid certificate, but this node does not present it. */
    Set<String> missing() {
        Stream<String> ofFleet = atPeers.stream().flatMap(certificate -> certificate.names().names().stream());
        return Stream.concat(results.keySet().stream(), ofFleet)
                .filter(name -> switch (result(name)) {
                    case TlsHandshakeResult.Silent unknown -> covers(atPeers, name) && !covers(held, name);
                    case TlsHandshakeResult result ->
                        !result.isGood(now) && (covers(held, name) || covers(atPeers, name));
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns whether the proxy's certificate for a host name should be tested again soon: the proxy did not answer,
     * presents an expired one, or presents none or an older one although this node holds a better one.
     */
    boolean doubts(String name) {
        return switch (result(name)) {
            case TlsHandshakeResult.Silent unknown -> true;
            case TlsHandshakeResult.HasNone none -> holds(name);
            case TlsHandshakeResult.Shows(PresentedCertificate shown) ->
                shown.isExpired(now)
                        || held.stream()
                                .anyMatch(certificate -> certificate.names().equals(shown.names())
                                        && certificate.notBefore().isAfter(shown.notBefore()));
        };
    }

    /**
     * Returns true if the proxy has answered for no name so far. One silent name does not show that, since it may be
     * passed through to a backend that is down.
     */
    boolean isProxyDown() {
        return results.size() > 1 && results.values().stream().allMatch(TlsHandshakeResult.Silent.class::isInstance);
    }

    boolean holds(String name) {
        return covers(held, name);
    }

    private boolean covers(List<CertificateMetadata> certificates, String name) {
        return certificates.stream()
                .anyMatch(certificate ->
                        certificate.names().covers(name) && CertificateRanking.isValid(certificate, now));
    }

    /**
     * Returns why this node should withdraw from the DNS record, or empty if it should stay.
     *
     * @param missing the names of {@link #missing} that have been missing for long enough
     */
    Optional<String> against(String record, Set<String> missing) {
        List<String> shown = results.keySet().stream()
                .filter(name -> leadsHere(record, name) && result(name).shown().isPresent())
                .sorted()
                .toList();
        List<String> expired =
                shown.stream().filter(name -> result(name).isExpired(now)).toList();
        if (!expired.isEmpty() && 2 * expired.size() >= shown.size()) {
            return Optional.of("this node shows an expired certificate for " + expired.getFirst());
        }
        return missing.stream()
                .filter(name -> leadsHere(record, name))
                .findFirst()
                .map(name -> "this node does not serve the fleet's certificate for " + name);
    }

    private TlsHandshakeResult result(String name) {
        return results.getOrDefault(name, new TlsHandshakeResult.Silent());
    }

    /**
     * Returns whether the DNS record covers the name. A DNS wildcard, unlike a certificate's, stands for any number of
     * labels.
     */
    public static boolean leadsHere(String record, String name) {
        return record.equals(name) || (record.startsWith("*.") && name.endsWith(record.substring(1)));
    }

    /** Returns the presented certificates that end soon or have ended, in the order of their first names. */
    List<PresentedCertificate> endingSoon() {
        return results.entrySet().stream()
                .filter(entry -> entry.getValue() instanceof TlsHandshakeResult.Shows(PresentedCertificate shown)
                        && shown.endsSoon(now))
                .sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> entry.getValue().shown().stream())
                .distinct()
                .toList();
    }

    /** Returns each certificate that the proxy presents, with the names for which it does. */
    Map<PresentedCertificate, List<String>> shown() {
        Map<PresentedCertificate, List<String>> all = new LinkedHashMap<>();
        new TreeMap<>(results)
                .forEach((name, result) -> result.shown()
                        .ifPresent(certificate -> all.computeIfAbsent(certificate, first -> new ArrayList<>())
                                .add(name)));
        return all;
    }
}
