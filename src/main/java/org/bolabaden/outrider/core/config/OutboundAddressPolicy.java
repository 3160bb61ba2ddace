package org.bolabaden.outrider.core.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.RegistryRights;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Decides which addresses of a host name in the registry this node and its proxies may connect to. The rule is applied
 * at each DNS lookup.
 *
 * @param rights the registry's current rights
 * @param isOwn tests whether a host is a name of this node, which costs a walk through the registry
 */
public record OutboundAddressPolicy(Supplier<RegistryRights> rights, Predicate<String> isOwn) {
    /** The rule that allows every address. */
    public static final OutboundAddressPolicy ANY =
            new OutboundAddressPolicy(() -> RegistryRights.EVERYTHING, host -> false);

    /** The message of the exception that is thrown when a name has no allowed address. */
    public static final String LOOPBACK =
            "leads to this node's loopback, which services.yaml may not use" + " (see registry_may in watcher.yaml)";

    /**
     * Creates the rule for which addresses this node may connect to. It looks at the current settings and registry at
     * each use, so it stays valid after a reload.
     */
    public static OutboundAddressPolicy of(Supplier<NodeSettings> settings, Supplier<Registry> registry) {
        return new OutboundAddressPolicy(
                () -> settings.get().rights(),
                host -> registry.get().isSelf(new NodeName(host), settings.get().node()));
    }

    /** Returns whether the rule forbids any addresses. */
    public boolean isLimited() {
        return !rights.get().useLoopback();
    }

    /**
     * Returns the allowed addresses among those found for the host. There is at least one.
     *
     * @throws UnknownHostException when no address is allowed, with {@link #LOOPBACK} as its message
     */
    public List<InetAddress> require(String host, List<InetAddress> found) throws UnknownHostException {
        RegistryRights may = rights.get();
        List<InetAddress> left = may.useLoopback() || found.stream().noneMatch(LoopbackHostMatcher::has)
                ? found
                : may.mayUse(isOwn.test(host), found);
        if (left.isEmpty()) {
            throw new UnknownHostException(LOOPBACK);
        }
        return left;
    }

    /**
     * Requires that all addresses of a name are allowed, because a proxy resolves the name itself and may use any of
     * them.
     *
     * @throws UnknownHostException when an address is not allowed, with {@link #LOOPBACK} as its message
     */
    public List<InetAddress> requireForProxies(List<InetAddress> found) throws UnknownHostException {
        if (!rights.get().mayBeTaken(found)) {
            throw new UnknownHostException(LOOPBACK);
        }
        return found;
    }
}
