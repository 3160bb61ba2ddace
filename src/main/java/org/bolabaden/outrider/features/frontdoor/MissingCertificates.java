package org.bolabaden.outrider.features.frontdoor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService.Failure;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService.Order;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Says why names have no good certificate, in the words of their orders. Pure.
 *
 * @param lacks tells whether this node's proxy has no certificate at all for a host
 * @param served supplies the hosts of all services
 * @param stray gives the addresses of a host that the other names of its domain do not have
 */
record MissingCertificates(
        List<Order> orders,
        Predicate<String> lacks,
        Supplier<Set<String>> served,
        Function<String, List<String>> stray) {

    private static final String MORE = "Run 'outrider certificates' to see each certificate request.";

    /**
     * Returns a fault for each name whose order fails, and for each name that is known to be without a good
     * certificate.
     *
     * @param refused the hosts for which this node's proxy shows a certificate that browsers refuse
     * @param failing the hosts whose containers are down, since the check refuses the certificate of their node
     */
    List<SiteRequestPathFault> faults(Set<String> refused, Set<String> failing) {
        Map<String, RequestPathStepFault> found = new LinkedHashMap<>();
        for (Order order : orders) {
            order.failure()
                    .ifPresent(failure -> hosts(order).forEach(host -> found.putIfAbsent(host, failed(host, failure))));
        }
        Stream.concat(refused.stream(), failing.stream())
                .filter(lacks)
                .forEach(host -> awaited(host)
                        .or(() -> refused.contains(host) ? Optional.empty() : Optional.of(notOrdered()))
                        .ifPresent(fault -> found.putIfAbsent(host, fault)));
        return found.entrySet().stream()
                .map(entry -> new SiteRequestPathFault(entry.getKey(), entry.getValue()))
                .toList();
    }

    private List<String> hosts(Order order) {
        List<String> covered =
                served.get().stream().filter(order.names()::covers).toList();
        return covered.isEmpty() ? List.of(order.names().names().getFirst()) : covered;
    }

    private RequestPathStepFault failed(String host, Failure failure) {
        return new RequestPathStepFault(
                RequestPathStep.CERTIFICATE,
                "order_failed",
                lacks.test(host) ? "no certificate" : "a failing certificate request",
                "the certificate request failed on " + failure.node() + ": " + failure.reason(),
                withMore(failure.remedy()),
                false);
    }

    /** An order's remedy is a clause. It may begin with a host name, which keeps its case. */
    private static String withMore(String remedy) {
        return remedy.isEmpty() ? MORE : remedy + (remedy.endsWith(".") ? " " : ". ") + MORE;
    }

    private Optional<RequestPathStepFault> awaited(String host) {
        return orders.stream()
                .filter(order -> order.names().covers(host))
                .findFirst()
                .map(order -> new ClaimedHost(host).isPattern() && order.due().isEmpty()
                        ? withoutWildcard(order)
                        : awaited(order, String.join(", ", stray.apply(host))));
    }

    private static RequestPathStepFault withoutWildcard(Order order) {
        return new RequestPathStepFault(
                RequestPathStep.CERTIFICATE,
                "not_ordered",
                "no certificate",
                order.state(),
                "Let Outrider manage the zone's DNS records, or import a certificate for the wildcard:"
                        + " docs/certificates.md shows both.",
                false);
    }

    /**
     * The CA refuses a name with a stale record only after the fleet's own test has run out of time, so that is
     * told before.
     */
    private static RequestPathStepFault awaited(Order order, String strayAddresses) {
        String state = order.state().isEmpty() ? "the fleet is requesting one" : order.state();
        boolean usual = strayAddresses.isEmpty();
        return new RequestPathStepFault(
                RequestPathStep.CERTIFICATE,
                RequestPathStepFault.AWAITED,
                "no certificate yet",
                usual
                        ? state
                        : state + "; DNS resolves the name to " + strayAddresses
                                + ", unlike the other names of its domain",
                usual
                        ? MORE
                        : "If that address is neither a node nor a proxy in front of one, correct the name's record in DNS. "
                                + MORE,
                false);
    }

    private static RequestPathStepFault notOrdered() {
        return new RequestPathStepFault(
                RequestPathStep.CERTIFICATE,
                "not_ordered",
                "no certificate",
                "the proxy shows its default certificate for the name, and Outrider is not set up to request one",
                "Set certificates.email in watcher.yaml, or give Traefik a certificate. If Traefik has its own"
                        + " certificate resolver, see Traefik's log.",
                false);
    }
}
