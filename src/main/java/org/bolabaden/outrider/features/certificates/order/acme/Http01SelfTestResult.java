package org.bolabaden.outrider.features.certificates.order.acme;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher.Miss;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * What this node saw when it fetched an HTTP-01 token as the CA will. It is only a hint: a home router may answer for
 * its own public address, and an inner view of the zone may have other addresses or none.
 *
 * @param addresses the name's addresses in DNS, as this node sees it
 */
public record Http01SelfTestResult(String name, List<InetAddress> addresses, List<Miss> misses) {
    private static final Pattern ADDRESS =
            Pattern.compile("[0-9]+(\\.[0-9]+){3}|[0-9a-f]+:[0-9a-f]*:[0-9a-f:]*[0-9a-f]");
    private static final int MAX_NAMED = 3;

    /** Hashes of the addresses and of their responses, which tell whether a later test sees the same. */
    public record Digest(int addresses, int responses) {}

    public boolean passed() {
        return !addresses.isEmpty() && misses.isEmpty();
    }

    /** Returns true if at least one address gave the right response. */
    boolean passedSomewhere() {
        return misses.size() < addresses.size();
    }

    public Digest digest() {
        return new Digest(
                hash(addresses),
                hashOf(misses.stream().map(miss -> HostResolver.text(miss.address()) + " " + miss.status())));
    }

    public static int hash(List<InetAddress> addresses) {
        return hashOf(addresses.stream().map(HostResolver::text));
    }

    private static int hashOf(Stream<String> texts) {
        return texts.sorted().toList().hashCode();
    }

    /** Returns the digest if the test failed. */
    public Optional<Digest> failure() {
        return passed() ? Optional.empty() : Optional.of(digest());
    }

    /**
     * Returns the remedy for the CA's refusal, with what this test adds to it.
     *
     * @param obstacle what in this node's Traefik is known to stop challenges, with its remedy
     */
    String remedy(OrderException refusal, Optional<String> obstacle) {
        if (addresses.isEmpty()) {
            // A CA that got a response has found an address.
            return Set.of("dns", "connection").contains(refusal.problem())
                            && named(refusal).isEmpty()
                    ? noAddress()
                    : obstacle.orElse(refusal.remedy());
        }
        List<Miss> blamed = blamed(refusal);
        if (blamed.isEmpty()) {
            return passed()
                    ? "this node gets the right answer from " + text(addresses.stream()) + ", but the CA does not: "
                            + refusal.remedy()
                    : refusal.remedy();
        }
        Miss first = blamed.getFirst();
        String where = text(
                blamed.stream().filter(miss -> miss.status() == first.status()).map(Miss::address));
        if (!first.answered()) {
            return noResponse(where);
        }
        String remedy = first.redirected()
                ? "if that address is one of your nodes, set allowACMEByPass: true at its Traefik's HTTP entry point;"
                        + " else correct the name in DNS"
                : "point the name in DNS only at nodes that run Outrider with certificates.email";
        return "this node's own test request"
                + " for the HTTP-01 challenge gets "
                + (first.status() == 200 ? "another page" : first.status()) + " from "
                + where + (first.redirected() ? ", which redirects to HTTPS: " : ": ") + obstacle.orElse(remedy);
    }

    /**
     * Returns what is wrong already at the first try. A wrong response is not, because the proxies may still be loading
     * their routers.
     */
    Optional<String> fault() {
        String silent = text(misses.stream().filter(miss -> !miss.answered()).map(Miss::address));
        if (addresses.isEmpty()) {
            return Optional.of(noAddress());
        }
        return silent.isEmpty() ? Optional.empty() : Optional.of(noResponse(silent));
    }

    private String noAddress() {
        return name + " has no address in DNS: give it an A or AAAA record for each node";
    }

    private static String noResponse(String where) {
        return "no answer comes from port 80 of " + where + ": open that port, or take that address out of DNS";
    }

    /** Returns the misses that can explain the refusal. If the CA names an address, no other one is blamed. */
    private List<Miss> blamed(OrderException refusal) {
        Set<InetAddress> named = named(refusal);
        return refusal.problem().equals("dns")
                ? List.of()
                : misses.stream()
                        .filter(miss -> named.isEmpty() || named.contains(miss.address()))
                        .toList();
    }

    private static Set<InetAddress> named(OrderException refusal) {
        return ADDRESS.matcher(refusal.reason())
                .results()
                .flatMap(found -> HostName.literal(found.group()).stream())
                .collect(Collectors.toSet());
    }

    private static String text(Stream<InetAddress> addresses) {
        return addresses.map(HostResolver::text).sorted().limit(MAX_NAMED).collect(Collectors.joining(", "));
    }
}
