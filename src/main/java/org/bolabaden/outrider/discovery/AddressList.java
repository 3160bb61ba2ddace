package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.traefik.model.KeyTree;
import org.bolabaden.outrider.traefik.model.Middleware;

/**
 * The addresses that a middleware lets in, and whose it looks at.
 *
 * @param ranges as CIDR
 * @param depth which of the addresses in {@code X-Forwarded-For} it looks at, the last one first; 0: that does not matter
 * @param excluded proxies: it looks at the last address there that is none of them; empty without {@code depth}: it looks at who
 *     has connected
 */
record AddressList(List<String> ranges, int depth, List<String> excluded) {
    AddressList {
        ranges = List.copyOf(ranges);
        excluded = List.copyOf(excluded);
    }

    /** The list of an {@code ipAllowList} or {@code ipWhiteList}; empty for any other middleware. */
    static Optional<AddressList> of(Middleware middleware) {
        KeyTree list = middleware.settings();
        return Optional.of(list.at("sourceRange").texts())
                .filter(ranges -> middleware.type().matches("ip(allow|white)list") && !ranges.isEmpty())
                .map(ranges -> new AddressList(
                        ranges,
                        list.at("ipStrategy", "depth").node().asInt(),
                        list.at("ipStrategy", "excludedIPs").texts()));
    }

    /** The lists among these middlewares that would see a forwarding node's address in place of the client's. */
    static List<AddressList> seeingNodes(List<Middleware> passed, NodeAddresses nodes) {
        return passed.stream()
                .flatMap(middleware -> of(middleware).stream())
                .filter(list -> !list.looksPast(nodes))
                .distinct()
                .toList();
    }

    boolean readsForwarded() {
        return depth > 0 || !excluded.isEmpty();
    }

    /** Whether it sees the visitor himself also where he comes by another node: then it holds there without any help. */
    boolean looksPast(NodeAddresses nodes) {
        return depth == 0 && !excluded.isEmpty() && nodes.areAllIn(excluded);
    }
}
