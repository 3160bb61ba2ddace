package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The settings in services.yaml for services that are discovered in container labels.
 *
 * @param names patterns of the host names to share, with {@code *} for any text; a pattern that begins with {@code !}
 *     keeps names local to each node. If all patterns begin with {@code !}, all other names are shared
 * @param harmless middlewares that, as the user declares, admit the same clients whatever address they see
 * @param schedule the schedule of the discovered services' checks
 * @param hosts the settings of individual hosts, by lower-case name
 * @param labelled what Outrider's own labels on this node say about copies, by host name or by a router's name; it does
 *     not come from the files
 */
public record DiscoveryRules(
        List<String> names,
        List<String> harmless,
        HealthCheckDefinition.Schedule schedule,
        Map<String, DiscoveredHostnameSettings> hosts,
        Map<String, CopyPolicy> labelled,
        HealthCheckLabels checks) {
    /** The default rules: all names are shared, and checked on the default schedule. */
    public static final DiscoveryRules ALL =
            new DiscoveryRules(List.of(), NodeSettings.HealthChecks.DEFAULT.schedule());

    public DiscoveryRules {
        names = List.copyOf(names);
        harmless = List.copyOf(harmless);
        hosts = Map.copyOf(hosts);
        labelled = Map.copyOf(labelled);
    }

    /** Creates the rules of a node on which no label names a page. */
    public DiscoveryRules(
            List<String> names,
            List<String> harmless,
            HealthCheckDefinition.Schedule schedule,
            Map<String, DiscoveredHostnameSettings> hosts,
            Map<String, CopyPolicy> labelled) {
        this(names, harmless, schedule, hosts, labelled, HealthCheckLabels.NONE);
    }

    /** Creates the rules as services.yaml gives them, without what labels say. */
    public DiscoveryRules(
            List<String> names,
            List<String> harmless,
            HealthCheckDefinition.Schedule schedule,
            Map<String, DiscoveredHostnameSettings> hosts) {
        this(names, harmless, schedule, hosts, Map.of());
    }

    /** Creates rules without settings for individual hosts or middlewares. */
    public DiscoveryRules(List<String> names, HealthCheckDefinition.Schedule schedule) {
        this(names, List.of(), schedule, Map.of());
    }

    /** Returns the settings for a host, or the defaults if it has none. */
    public DiscoveredHostnameSettings of(String host) {
        return hosts.getOrDefault(host.toLowerCase(Locale.ROOT), DiscoveredHostnameSettings.STANDARD);
    }

    /** Returns true if services.yaml has an entry for that host. A pattern is shared only then. */
    public boolean hasEntry(ClaimedHost host) {
        return hosts.containsKey(host.text());
    }

    /**
     * Returns those of the hosts that lie below a pattern with an entry, sorted. They are not read if there is no such
     * pattern.
     */
    public List<ClaimedHost> belowPatterns(Stream<String> names) {
        List<ClaimedHost> patterns = hosts.keySet().stream()
                .map(ClaimedHost::new)
                .filter(ClaimedHost::isPattern)
                .toList();
        return patterns.isEmpty()
                ? List.of()
                : names.filter(name -> patterns.stream()
                                .anyMatch(pattern ->
                                        pattern.covers(name) && !pattern.text().equals(name)))
                        .map(ClaimedHost::new)
                        .filter(ClaimedHost::isFull)
                        .distinct()
                        .sorted()
                        .toList();
    }

    /** Returns the entries of {@link #names} that keep names local, without their {@code !}. */
    public Stream<String> excluded() {
        return names.stream()
                .filter(DiscoveryRules::isExcluded)
                .map(name -> name.substring(1).toLowerCase(Locale.ROOT));
    }

    /** Returns whether the host name is shared, so that every node serves it when any node has it. */
    public boolean takes(String host) {
        boolean refused = names.stream().anyMatch(name -> isExcluded(name) && matches(name.substring(1), host));
        return !refused
                && (names.stream().allMatch(DiscoveryRules::isExcluded)
                        || names.stream().anyMatch(name -> matches(name, host)));
    }

    /**
     * Returns true if a label on this node keeps the host to it. {@link #takes} is then false, whatever services.yaml
     * says.
     */
    public boolean isKeptByLabel(String host) {
        return labelled.getOrDefault(host, CopyPolicy.UNSAID).staysAtHome();
    }

    /** Returns whether the user has listed the host by its name. A pattern says nothing about any one host. */
    public boolean lists(String host) {
        return names.stream().anyMatch(host::equalsIgnoreCase);
    }

    /** Returns whether the user has declared the middleware harmless, with or without its {@code @provider} suffix. */
    public boolean isHarmless(String middleware) {
        return harmless.contains(middleware) || harmless.contains(middleware.replaceFirst("@[^@]*$", ""));
    }

    private static boolean isExcluded(String name) {
        return name.startsWith("!");
    }

    private static boolean matches(String pattern, String host) {
        String[] parts = pattern.toLowerCase(Locale.ROOT).split("\\*", -1);
        String text = host.toLowerCase(Locale.ROOT);
        if (parts.length == 1) {
            return text.equals(parts[0]);
        }
        int at = parts[0].length();
        int end = text.length() - parts[parts.length - 1].length();
        if (!text.startsWith(parts[0]) || !text.endsWith(parts[parts.length - 1]) || end < at) {
            return false;
        }
        for (int i = 1; i < parts.length - 1; i++) {
            int found = text.indexOf(parts[i], at);
            if (found < 0 || found + parts[i].length() > end) {
                return false;
            }
            at = found + parts[i].length();
        }
        return true;
    }
}
