package org.bolabaden.outrider.features.fleet.docker;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A router that a container's label asks for, even if that label is misspelt or was written for Traefik 1. Pure.
 *
 * @param name without a provider
 * @param rule in the syntax of Traefik 3 if the label is one of Traefik 1, else as it is written
 * @param label the label's name as it is written
 */
public record LabelDeclaredRouter(Container container, Protocol protocol, String name, String rule, String label) {
    private static final Pattern RULE = Pattern.compile("(?i)traefik\\.(http|tcp)\\.routers\\.([^.]+)\\.rule");
    private static final Pattern OLD_RULE = Pattern.compile("traefik\\.(?:[^.]+\\.)?frontend\\.rule");
    private static final Pattern OLD_HOSTS = Pattern.compile("(?:^|;)\\s*+Host:([^;]++)");

    /** Returns the routers of a container; none if a label switches Traefik or Outrider off for it. */
    public static Stream<LabelDeclaredRouter> of(Container container) {
        if (Stream.of("traefik.enable", "outrider.enable")
                .anyMatch(key -> container
                        .label(key)
                        .filter(value -> value.matches("(?i)false|f|0"))
                        .isPresent())) {
            return Stream.empty();
        }
        return new TreeMap<>(container.labels())
                .entrySet().stream().flatMap(label -> of(container, label.getKey(), label.getValue()).stream());
    }

    private static Optional<LabelDeclaredRouter> of(Container container, String label, String value) {
        if (OLD_RULE.matcher(label).matches()) {
            return translated(value)
                    .map(rule -> new LabelDeclaredRouter(container, Protocol.HTTP, routerName(container), rule, label));
        }
        return (value.indexOf('(') < 0 ? Optional.of(label) : LabelSpellChecker.known(label))
                .map(RULE::matcher)
                .filter(Matcher::matches)
                .map(key -> new LabelDeclaredRouter(
                        container,
                        key.group(1).equalsIgnoreCase("tcp") ? Protocol.TCP : Protocol.HTTP,
                        key.group(2),
                        value,
                        label));
    }

    private static Optional<String> translated(String oldRule) {
        Matcher hosts = OLD_HOSTS.matcher(oldRule);
        return Optional.of(hosts.find() ? hosts.group(1) : "")
                .map(list -> Stream.of(list.split(",", -1))
                        .map(String::strip)
                        .filter(HostName::isValid)
                        .map(host -> "Host(`" + host + "`)")
                        .collect(Collectors.joining(" || ")))
                .filter(rule -> !rule.isEmpty());
    }

    /** Returns a name for a router or service of that container alone. */
    public static String routerName(Container container) {
        return container.place().replaceAll("[^A-Za-z0-9]+", "-");
    }

    public boolean isOfTraefik1() {
        return OLD_RULE.matcher(label).matches();
    }

    /** Returns true if that router of Traefik's has this one's rule. Traefik gives an empty rule its default. */
    public boolean hasRuleOf(Router router) {
        return rule.isBlank() || router.ruleText().strip().equals(rule.strip());
    }

    /** Returns the hosts of the rule, or the container's name if the rule has none. */
    public List<String> hosts() {
        List<String> hosts = Rule.readOrGuess(rule).hosts().stream()
                .filter(HostName::isValid)
                .toList();
        return hosts.isEmpty() ? List.of(container.place()) : hosts;
    }

    /** Returns the start of the names of this router's labels. */
    public String prefix() {
        return "traefik." + protocol.key() + ".routers." + name + ".";
    }
}
