package org.bolabaden.outrider.cli.checktraefik;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The nodes whose PROXY header a Traefik has to believe.
 *
 * @param own this node's address
 * @param nodes the addresses of all nodes
 * @param subnet a range that, by the user's word, has only nodes in it
 */
public record TrustedProxyAddresses(String own, List<String> nodes, Optional<String> subnet) {
    /**
     * Adds to {@code changes} the changes that the entry point needs to learn a client's address by the PROXY hop. The
     * addresses that it already trusts are kept.
     */
    void check(EntryPoint entryPoint, RequiredTraefikChanges changes) {
        String name = entryPoint.name();
        trusting(name, entryPoint.proxyProtocol()).ifPresent(changes.settings::add);
        if (entryPoint.proxyProtocol().insecure()) {
            changes.removals.add(List.of("entryPoints", name, "proxyProtocol", "insecure"));
            changes.warnings.add("the entry point " + name + " trusts every client's PROXY header,"
                    + " so remove proxyProtocol.insecure. If a load balancer is in"
                    + " front of Traefik, add the load balancer's address to trustedIPs too");
        }
        if (entryPoint.notAppendXForwardedFor()) {
            changes.removals.add(List.of("entryPoints", name, "forwardedHeaders", "notAppendXForwardedFor"));
        }
    }

    /** Returns the list of trusted addresses with the nodes added; empty if it has them all. */
    private Optional<RequiredTraefikSetting> trusting(String entryPoint, EntryPoint.Trust trust) {
        List<String> missing =
                nodes.stream().filter(node -> !isIn(node, trust.trustedIps())).toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        List<String> all = Stream.concat(
                        trust.trustedIps().stream(), subnet.map(Stream::of).orElseGet(missing::stream))
                .toList();
        return Optional.of(RequiredTraefikSetting.list(all, "entryPoints", entryPoint, "proxyProtocol", "trustedIPs"));
    }

    /**
     * Refuses the user's subnet if it misses a node, or would trust strangers because it is public or includes Docker's
     * gateway.
     */
    void checkSubnet(TraefikContainer traefik) throws TraefikInspectionException {
        if (subnet.isEmpty()) {
            return;
        }
        List<String> range = List.of(subnet.get());
        if (AddressRange.parse(subnet.get())
                .filter(parsed -> parsed.isWithin(AddressRange.PRIVATE))
                .isEmpty()) {
            throw refused("is not a private network such as 10.8.0.0/24");
        }
        for (String node : nodes) {
            if (!isIn(node, range)) {
                throw refused("does not contain the node " + node);
            }
        }
        for (String gateway : traefik.gateways()) {
            if (isIn(gateway, range)) {
                throw refused("contains Docker's gateway " + gateway
                        + ", which can also be the source address of external clients");
            }
        }
    }

    private TraefikInspectionException refused(String why) {
        return new TraefikInspectionException("--subnet " + subnet.orElseThrow() + " " + why
                + ": omit --subnet to trust only the nodes' own" + " addresses");
    }

    private static boolean isIn(String address, List<String> ranges) {
        return HostName.literal(address)
                .filter(literal -> AddressRange.areWith(literal, ranges))
                .isPresent();
    }
}
