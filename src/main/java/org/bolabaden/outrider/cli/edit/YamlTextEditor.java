package org.bolabaden.outrider.cli.edit;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The text of a YAML file, whose mappings and lists gain and lose members while every other character stays. Immutable
 * and pure.
 */
record YamlTextEditor(String text) {

    /** An entry of a mapping, or an item of a list. An item is its own {@code key}. */
    record Member(Node key, Node value) {
        /** The key or the item as text; empty for an item that is a mapping or a list. */
        String name() {
            return key instanceof ScalarNode scalar ? scalar.getValue() : "";
        }

        Stream<Member> members() {
            return membersOf(value).stream();
        }

        Optional<Member> find(String name) {
            return members().filter(member -> member.name().equals(name)).findFirst();
        }
    }

    /** A value, with the keys that lead to it. The items of a list have the keys of the list. */
    record Entry(List<String> path, Node value) {}

    /**
     * Every value below the top of the file, in the order of the text. An alias of a mapping or list is not followed.
     */
    List<Entry> entries() {
        List<Entry> all = new ArrayList<>();
        at(List.of()).ifPresent(top -> collect(new Entry(List.of(), top), all, new IdentityHashMap<>()));
        return all;
    }

    private static void collect(Entry parent, List<Entry> all, IdentityHashMap<Node, Entry> seen) {
        if (seen.put(parent.value(), parent) != null) {
            return;
        }
        for (Member member : membersOf(parent.value())) {
            List<String> path = parent.value() instanceof MappingNode
                    ? Stream.concat(parent.path().stream(), Stream.of(member.name()))
                            .toList()
                    : parent.path();
            all.add(new Entry(path, member.value()));
            collect(all.getLast(), all, seen);
        }
    }

    /**
     * Changes the scalars at the matching keys. A plain scalar gets quotes if its new value has a bracket or may be
     * read as a key.
     */
    YamlTextEditor withScalars(Predicate<List<String>> filter, UnaryOperator<String> change) {
        SortedMap<Integer, ScalarNode> lastFirst = new TreeMap<>(Comparator.reverseOrder());
        for (Entry entry : entries()) {
            if (entry.value() instanceof ScalarNode scalar && filter.test(entry.path())) {
                lastFirst.put(endOf(scalar), scalar);
            }
        }
        YamlTextEditor changed = this;
        for (Map.Entry<Integer, ScalarNode> found : lastFirst.entrySet()) {
            String value = found.getValue().getValue();
            String next = change.apply(value);
            int start = text.lastIndexOf(value, found.getKey() - value.length());
            if (!next.equals(value) && start >= startOf(found.getValue())) {
                boolean quotes = found.getValue().isPlain() && next.matches(".*(\\[|::).*");
                changed = changed.replace(start, start + value.length(), quotes ? '"' + next + '"' : next);
            }
        }
        return changed;
    }

    /** The members of the mapping or list that those keys lead to; empty if the file has none there. */
    List<Member> members(List<String> path) {
        return at(path).map(YamlTextEditor::membersOf).orElse(List.of());
    }

    /**
     * Appends a member to the mapping or list that those keys lead to, which has members already.
     *
     * @param member on one line, without the dash of a list
     */
    YamlTextEditor with(List<String> path, String member) {
        Node parent = at(path).orElseThrow();
        int end = endOf(membersOf(parent).getLast().value());
        if (isFlow(parent)) {
            return replace(end, end, ", " + member);
        }
        int first = startOf(membersOf(parent).getFirst().key());
        int column = parent instanceof SequenceNode ? text.lastIndexOf('-', first - 1) : first;
        String line = " ".repeat(column - lineStart(column)) + (parent instanceof SequenceNode ? "- " : "") + member;
        return replace(lineEnd(end), lineEnd(end), (text.contains("\r\n") ? "\r\n" : "\n") + line);
    }

    /** Removes the matching members of the mapping or list that those keys lead to, but never its last member. */
    YamlTextEditor without(List<String> path, Predicate<Member> unwanted) {
        List<Member> members = members(path);
        Optional<Member> found = members.stream().filter(unwanted).findFirst();
        if (found.isEmpty() || members.stream().allMatch(unwanted)) {
            return this;
        }
        int index = members.indexOf(found.get());
        int start = startOf(found.get().key());
        int end = endOf(found.get().value());
        Node parent = at(path).orElseThrow();
        YamlTextEditor shorter;
        if (!isFlow(parent)) {
            int from = lineStart(parent instanceof SequenceNode ? text.lastIndexOf('-', start - 1) : start);
            int next = text.indexOf('\n', end - 1);
            shorter = replace(from, next < 0 ? text.length() : next + 1, "");
        } else if (index == 0) {
            shorter = replace(start, startOf(members.get(1).key()), "");
        } else {
            shorter = replace(endOf(members.get(index - 1).value()), end, "");
        }
        return shorter.without(path, unwanted);
    }

    /** Returns the value at those keys on one line, in a spelling that is valid in both of YAML's styles. */
    Optional<String> value(List<String> path) {
        return at(path).map(YamlTextEditor::onOneLine);
    }

    static String onOneLine(Node node) {
        if (node instanceof ScalarNode scalar) {
            String value = scalar.getValue();
            return scalar.isPlain() && value.matches("[\\w./-]([\\w./:@-]*[\\w/])?")
                    ? value
                    : TextNode.valueOf(value).toString();
        }
        boolean mapping = node instanceof MappingNode;
        return membersOf(node).stream()
                .map(member -> (mapping ? member.name() + ": " : "") + onOneLine(member.value()))
                .collect(Collectors.joining(", ", mapping ? "{" : "[", mapping ? "}" : "]"));
    }

    /**
     * Sets the value at those keys, or with an empty one removes the last key. Nothing changes if that key's mapping is
     * missing.
     */
    YamlTextEditor withValue(List<String> path, Optional<String> value) {
        List<String> parent = path.subList(0, path.size() - 1);
        if (value.equals(value(path))
                || at(parent).filter(MappingNode.class::isInstance).isEmpty()) {
            return this;
        }
        List<Member> members = members(parent);
        Predicate<Member> named = member -> member.name().equals(path.getLast());
        Optional<Member> present = members.stream().filter(named).findFirst();
        if (present.isPresent() && value.isPresent()) {
            return replace(endOf(present.get().key()), endOf(present.get().value()), ": " + value.get());
        }
        String entry = value.map(one -> path.getLast() + ": " + one).orElse("");
        if (members.stream().allMatch(named)) {
            return parent.isEmpty()
                    ? new YamlTextEditor(entry + "\n")
                    : withValue(parent, Optional.of("{" + entry + "}"));
        }
        return value.isPresent() ? with(parent, entry) : without(parent, named);
    }

    private Optional<Node> at(List<String> path) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        Optional<Node> node = new Compose(settings).composeString(text);
        for (String key : path) {
            node = node.flatMap(parent -> new Member(parent, parent).find(key)).map(Member::value);
        }
        return node;
    }

    private static List<Member> membersOf(Node node) {
        return switch (node) {
            case MappingNode mapping ->
                mapping.getValue().stream()
                        .map(entry -> new Member(entry.getKeyNode(), entry.getValueNode()))
                        .toList();
            case SequenceNode list ->
                list.getValue().stream().map(item -> new Member(item, item)).toList();
            default -> List.of();
        };
    }

    private static boolean isFlow(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.FLOW;
    }

    private int startOf(Node node) {
        return offset(node.getStartMark());
    }

    /**
     * Returns the offset at which a YAML value ends. For an indented mapping or list that is the end of its last value,
     * because the parser's end mark would include the comments above the next key.
     */
    private int endOf(Node node) {
        List<Member> members = membersOf(node);
        return isFlow(node) || members.isEmpty()
                ? offset(node.getEndMark())
                : endOf(members.getLast().value());
    }

    private int offset(Optional<Mark> mark) {
        return text.offsetByCodePoints(0, mark.orElseThrow().getIndex());
    }

    private int lineStart(int offset) {
        return text.lastIndexOf('\n', offset - 1) + 1;
    }

    private int lineEnd(int end) {
        int next = text.indexOf('\n', end - 1);
        if (next < 0) {
            return text.length();
        }
        return text.charAt(next - 1) == '\r' ? next - 1 : next;
    }

    private YamlTextEditor replace(int from, int to, String by) {
        return new YamlTextEditor(text.substring(0, from) + by + text.substring(to));
    }
}
