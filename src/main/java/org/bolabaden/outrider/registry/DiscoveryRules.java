package org.bolabaden.outrider.registry;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What services.yaml says of the services that containers' labels bring.
 *
 * @param names patterns of host names, with {@code *} for any text; one that begins with {@code !} is each node's own.
 *     Without one that takes names, all others are taken
 * @param harmless middlewares that the user has declared to let in the same visitors whatever address they see
 * @param schedule when they are checked
 * @param hosts how some of them are served, by name in small letters
 * @param ownRouters this node's routers whose containers Outrider's own labels keep at home; no part of the files
 */
public record DiscoveryRules(
        List<String> names,
        List<String> harmless,
        Check.Schedule schedule,
        Map<String, ServedHost> hosts,
        Set<String> ownRouters) {
    /** All names, checked as a node does that nobody told anything. */
    public static final DiscoveryRules ALL =
            new DiscoveryRules(List.of(), NodeSettings.HealthChecks.DEFAULT.schedule());

    public DiscoveryRules {
        names = List.copyOf(names);
        harmless = List.copyOf(harmless);
        hosts = Map.copyOf(hosts);
        ownRouters = Set.copyOf(ownRouters);
    }

    /** As the files have them. */
    public DiscoveryRules(
            List<String> names, List<String> harmless, Check.Schedule schedule, Map<String, ServedHost> hosts) {
        this(names, harmless, schedule, hosts, Set.of());
    }

    /** Without anything about a single one. */
    public DiscoveryRules(List<String> names, Check.Schedule schedule) {
        this(names, List.of(), schedule, Map.of());
    }

    /** How that one is served. */
    public ServedHost of(String host) {
        return hosts.getOrDefault(host.toLowerCase(Locale.ROOT), ServedHost.STANDARD);
    }

    /** Whether every node serves that name, if one has it. */
    public boolean takes(String host) {
        boolean refused = names.stream().anyMatch(name -> isExcluded(name) && matches(name.substring(1), host));
        return !refused
                && (names.stream().allMatch(DiscoveryRules::isExcluded)
                        || names.stream().anyMatch(name -> matches(name, host)));
    }

    /** Whether the user has listed that host, by its name or by a pattern that is more than a star. */
    public boolean lists(String host) {
        return names.stream().anyMatch(name -> !name.equals("*") && matches(name, host));
    }

    /** Whether the user has declared that middleware harmless, with its provider or without. */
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
