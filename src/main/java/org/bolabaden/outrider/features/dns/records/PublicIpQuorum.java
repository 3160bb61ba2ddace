package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;

/** Determines this node's public address by a vote among echo services. */
public final class PublicIpQuorum {
    private PublicIpQuorum() {}

    /**
     * Returns the address of the given type on which enough services agree. It is empty if no address, or more than
     * one, has enough votes.
     *
     * @param responses one address for each service that answered
     * @param needed how many services must agree
     */
    public static Optional<InetAddress> of(List<InetAddress> responses, RecordType type, int needed) {
        Map<InetAddress, Long> votes = responses.stream()
                .filter(address -> RecordType.of(address) == type)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        List<InetAddress> agreed = votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= needed)
                .map(Map.Entry::getKey)
                .toList();
        return agreed.size() == 1 ? Optional.of(agreed.getFirst()) : Optional.empty();
    }
}
