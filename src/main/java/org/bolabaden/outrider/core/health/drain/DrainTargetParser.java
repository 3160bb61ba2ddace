package org.bolabaden.outrider.core.health.drain;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Finds what an operator means by {@code NODE}, {@code SERVICE} or {@code SERVICE/HOST:PORT}. Case does not matter, an
 * alias stands for its service, and the first part of a node's name for the node while no other has the same.
 *
 * @param registry where the target is looked for
 * @param kind the only kind that is looked for; empty for all kinds
 */
public record DrainTargetParser(Registry registry, Optional<DrainTarget.Kind> kind) {

    /** The result of looking for a drain's target. */
    public sealed interface Result {}

    /** Exactly one target has that name. */
    public record Found(DrainTarget target) implements Result {}

    /** No target has that name; the message says which names exist. */
    public record Unknown(String message) implements Result {}

    /** Several targets have that name; the message says how to tell them apart. */
    public record Ambiguous(String message) implements Result {}

    /** Looks for the target among the drains first, and then in the registry. */
    public Result find(String text, Drains drains) {
        List<DrainTarget> drained = drains.all().stream()
                .map(Drain::target)
                .filter(target -> target.toString().equalsIgnoreCase(text) && hasKind(target))
                .distinct()
                .toList();
        return drained.size() == 1 ? new Found(drained.getFirst()) : find(text);
    }

    /** Looks for the target in the registry. */
    public Result find(String text) {
        List<DrainTarget> named = Stream.of(backends(text), nodes(text), services(text))
                .flatMap(List::stream)
                .filter(this::hasKind)
                .toList();
        List<DrainTarget> found = named.isEmpty()
                ? nodesByFirstPart(text).stream().filter(this::hasKind).toList()
                : named;
        return switch (found.size()) {
            case 0 ->
                new Unknown("no node, service or backend '" + shown(text) + "'; nodes: " + nodeNames()
                        + suggestion(text, Stream.concat(names().stream().map(NodeName::value), serviceNames(registry)))
                                .orElse(""));
            case 1 -> new Found(found.getFirst());
            default ->
                new Ambiguous(
                        "'" + shown(text) + "' is " + describe(found) + ": say which, with kind=node or kind=service");
        };
    }

    /** Returns the message that no service has this name, with a suggestion. */
    public static String noService(String text, Registry registry) {
        return "no service or alias '" + shown(text) + "'"
                + suggestion(text, serviceNames(registry)).orElse("");
    }

    private static Stream<String> serviceNames(Registry registry) {
        return registry.services().keySet().stream().map(ServiceName::value);
    }

    /**
     * Suggests a similar name by its first label, since the rest is the same in most names and would make all seem
     * near.
     */
    private static Optional<String> suggestion(String text, Stream<String> names) {
        Map<String, List<String>> byLabel = names.filter(name -> !HostName.isAddress(name))
                .collect(Collectors.groupingBy(name -> name.split("\\.", 2)[0], TreeMap::new, Collectors.toList()));
        return SpellingSuggester.of(text.split("\\.", 2)[0], List.copyOf(byLabel.keySet()))
                .map(byLabel::get)
                .map(alike ->
                        "; did you mean '" + SpellingSuggester.of(text, alike).orElse(alike.getFirst()) + "'?");
    }

    private static String shown(String text) {
        return PrintableText.escaped(text, DrainTarget.MAX_SHOWN);
    }

    private boolean hasKind(DrainTarget target) {
        return kind.map(required -> required == target.kind()).orElse(true);
    }

    private List<DrainTarget> backends(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return List.of();
        }
        String name = text.substring(0, slash);
        String endpoint = text.substring(slash + 1);
        return registry.services().values().stream()
                .filter(service -> service.isCalled(name))
                .flatMap(service -> service.backends().stream())
                .filter(backend -> backend.id().endpoint().toString().equalsIgnoreCase(endpoint)
                        || backend.id().serverName().equalsIgnoreCase(endpoint)
                        || backend.followed()
                                .filter(server -> server.name().equals(endpoint))
                                .isPresent())
                .map(Backend::id)
                .<DrainTarget>map(DrainTarget.OfBackend::new)
                .toList();
    }

    private List<DrainTarget> nodes(String text) {
        return Stream.concat(
                        registry.nodes().keySet().stream(),
                        registry.backends().stream().map(Backend::node))
                .filter(name -> name.value().equalsIgnoreCase(text))
                .distinct()
                .<DrainTarget>map(DrainTarget.OfNode::new)
                .toList();
    }

    private List<DrainTarget> nodesByFirstPart(String text) {
        if (text.isEmpty() || !Character.isLetter(text.charAt(0))) {
            return List.of();
        }
        return names().stream()
                .filter(name -> name.value().toLowerCase(Locale.ROOT).startsWith(text.toLowerCase(Locale.ROOT) + "."))
                .<DrainTarget>map(DrainTarget.OfNode::new)
                .toList();
    }

    private List<DrainTarget> services(String text) {
        return registry.services().values().stream()
                .filter(service -> service.isCalled(text))
                .<DrainTarget>map(service -> new DrainTarget.OfService(service.name()))
                .toList();
    }

    private TreeSet<NodeName> names() {
        TreeSet<NodeName> names = new TreeSet<>(registry.nodes().keySet());
        registry.backends().forEach(backend -> names.add(backend.node()));
        return names;
    }

    private String nodeNames() {
        return String.join(", ", names().stream().map(NodeName::value).toList());
    }

    private static String describe(List<DrainTarget> found) {
        return found.stream()
                .map(target -> "the " + target.kind().word() + " " + target)
                .collect(Collectors.joining(" and "));
    }
}
