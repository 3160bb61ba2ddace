package org.bolabaden.outrider.certificates.edge;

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
import org.bolabaden.outrider.certificates.CertificateFacts;
import org.bolabaden.outrider.certificates.NewestValid;

/**
 * What the edge shows, beside what it could show. Pure.
 *
 * <p>A node gives up a public record when other nodes are likely to serve its visitors better. That is so if the fleet has a valid
 * certificate for one of the record's names and this node does not show it. It is also so if half of the record's names show an expired
 * certificate: for a single forgotten name among many, all nodes but one would leave, and no visitor would gain.
 *
 * @param answers by name
 * @param held the certificates of the fleet that this node has
 * @param offered those that its peers have
 */
record EdgeView(
        Map<String, EdgeAnswer> answers, List<CertificateFacts> held, List<CertificateFacts> offered, Instant now) {
    /** The names for which the fleet has a valid certificate, and this node does not serve it. */
    Set<String> missing() {
        Stream<String> ofFleet = offered.stream().flatMap(one -> one.names().names().stream());
        return Stream.concat(answers.keySet().stream(), ofFleet)
                .filter(name -> switch (answer(name)) {
                    case EdgeAnswer.Silent unknown -> covers(offered, name) && !covers(held, name);
                    case EdgeAnswer answer -> !answer.isGood(now) && (covers(held, name) || covers(offered, name));
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the last answer for that name is likely to change: there was none, it is bad, or this node holds a newer certificate. */
    boolean doubts(String name) {
        return switch (answer(name)) {
            case EdgeAnswer.Silent unknown -> true;
            case EdgeAnswer.HasNone none -> holds(name);
            case EdgeAnswer.Shows(ShownCertificate shown) ->
                shown.isExpired(now)
                        || held.stream()
                                .anyMatch(one -> one.names().equals(shown.names())
                                        && one.notBefore().isAfter(shown.notBefore()));
        };
    }

    boolean holds(String name) {
        return covers(held, name);
    }

    private boolean covers(List<CertificateFacts> certificates, String name) {
        return certificates.stream().anyMatch(one -> one.names().covers(name) && NewestValid.isValid(one, now));
    }

    /**
     * Why this node should not be in the record of that name; empty: it should.
     *
     * @param missing those of {@link #missing} that have been so for long enough
     */
    Optional<String> against(String record, Set<String> missing) {
        List<String> shown = answers.keySet().stream()
                .filter(name -> leadsHere(record, name) && answer(name).shown().isPresent())
                .sorted()
                .toList();
        List<String> expired =
                shown.stream().filter(name -> answer(name).isExpired(now)).toList();
        if (!expired.isEmpty() && 2 * expired.size() >= shown.size()) {
            return Optional.of("this node shows an expired certificate for " + expired.getFirst());
        }
        return missing.stream()
                .filter(name -> leadsHere(record, name))
                .findFirst()
                .map(name -> "this node does not serve the fleet's certificate for " + name);
    }

    private EdgeAnswer answer(String name) {
        return answers.getOrDefault(name, new EdgeAnswer.Silent());
    }

    /** A wildcard of DNS, unlike that of a certificate, stands for any number of labels. */
    private static boolean leadsHere(String record, String name) {
        return record.equals(name) || (record.startsWith("*.") && name.endsWith(record.substring(1)));
    }

    /** Each certificate that the edge shows, with the names that it shows it for. */
    Map<ShownCertificate, List<String>> shown() {
        Map<ShownCertificate, List<String>> all = new LinkedHashMap<>();
        new TreeMap<>(answers)
                .forEach((name, answer) -> answer.shown()
                        .ifPresent(certificate -> all.computeIfAbsent(certificate, first -> new ArrayList<>())
                                .add(name)));
        return all;
    }
}
