package org.bolabaden.outrider.core.report.api.access;

import java.net.InetAddress;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/**
 * The host names under which the API accepts requests. A malicious page can point its own name at this machine after it
 * has loaded (DNS rebinding), and the browser then lets it read the responses. So unknown names are refused. IP
 * addresses and names without a dot are accepted, because an attacker can neither redirect an address nor own such a
 * name.
 */
public final class AllowedHosts {
    private AllowedHosts() {}

    /** Returns the accepted host names, in lower case. Names without a dot are accepted without being listed. */
    public static Set<String> of(NodeSettings settings, Registry registry) {
        return Stream.of(
                        Stream.of(
                                settings.node().value(), settings.api().listen().host()),
                        settings.api().hosts().stream(),
                        registry.nodes().values().stream()
                                .flatMap(node ->
                                        Stream.concat(Stream.of(node.name().value()), node.address().stream())))
                .flatMap(names -> names)
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns whether a request's {@code Host} header names this sidecar.
     *
     * @param header the header's value, with or without a port
     */
    public static boolean isOne(String header, Set<String> names) {
        String name = SameOriginCheck.withoutPort(header).toLowerCase(Locale.ROOT);
        if (name.endsWith(".")) {
            name = name.substring(0, name.length() - 1);
        }
        return (name.indexOf('.') < 0 && name.indexOf(':') < 0) || isAddress(name) || names.contains(name);
    }

    private static boolean isAddress(String name) {
        try {
            return !InetAddress.ofLiteral(name).getHostAddress().isEmpty();
        } catch (IllegalArgumentException aName) {
            return false;
        }
    }
}
