package org.bolabaden.outrider.config.registry.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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

/** The text of a YAML file, whose mappings and lists gain and lose members while every other character stays. Immutable and pure. */
record YamlText(String text) {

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

    /** The members of the mapping or list that those keys lead to; empty if the file has none there. */
    List<Member> members(List<String> path) {
        return at(path).map(YamlText::membersOf).orElse(List.of());
    }

    /**
     * Appends a member to the mapping or list that those keys lead to, which has members already.
     *
     * @param member on one line, without the dash of a list
     */
    YamlText with(List<String> path, String member) {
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
    YamlText without(List<String> path, Predicate<Member> unwanted) {
        List<Member> members = members(path);
        Optional<Member> found = members.stream().filter(unwanted).findFirst();
        if (found.isEmpty() || members.stream().allMatch(unwanted)) {
            return this;
        }
        int index = members.indexOf(found.get());
        int start = startOf(found.get().key());
        int end = endOf(found.get().value());
        Node parent = at(path).orElseThrow();
        YamlText shorter;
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

    private YamlText replace(int from, int to, String by) {
        return new YamlText(text.substring(0, from) + by + text.substring(to));
    }
}
