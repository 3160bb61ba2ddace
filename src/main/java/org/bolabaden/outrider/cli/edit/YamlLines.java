package org.bolabaden.outrider.cli.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Member;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.Node;

/** The lines of a traefik.yml, and where its values are among them. A key may occur twice. Immutable and pure. */
record YamlLines(List<String> all) {
    static YamlLines of(String text) {
        return new YamlLines(text.lines().toList());
    }

    String text() {
        return all.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    List<Member> entryPoints() {
        return named(new YamlTextEditor(text()).members(List.of()).stream(), "entryPoints").stream()
                .flatMap(Member::members)
                .toList();
    }

    /** Traefik ignores the case of keys. */
    static List<Member> named(Stream<Member> members, String key) {
        return members.filter(member -> member.name().equalsIgnoreCase(key)).toList();
    }

    /** Returns whether the value is written at an anchor further up. */
    static boolean isAlias(Member member) {
        return start(member.value()).getIndex() < start(member.key()).getIndex();
    }

    static boolean isBlock(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.BLOCK;
    }

    static int first(Node node) {
        return start(node).getLine();
    }

    /** The parser ends a block only at the next key, below that key's comments. */
    int last(Node node) {
        int line = node.getEndMark().orElseThrow().getLine();
        if (!isBlock(node)) {
            return line;
        }
        do {
            line--;
        } while (all.get(line).matches("\\s*(#.*)?"));
        return line;
    }

    List<String> of(Member member) {
        return all.subList(first(member.key()), last(member.value()) + 1);
    }

    /** Returns the blanks with which a value's first line begins. */
    String margin(Node node) {
        return all.get(first(node)).replaceFirst("\\S.*", "");
    }

    /** Replaces the lines from {@code from} to just before {@code to}. */
    YamlLines replaced(int from, int to, List<String> lines) {
        List<String> changed = new ArrayList<>(all);
        changed.subList(from, to).clear();
        changed.addAll(from, lines);
        return new YamlLines(changed);
    }

    YamlLines replaced(Member member, List<String> lines) {
        return replaced(first(member.key()), last(member.value()) + 1, lines);
    }

    YamlLines insertedAfter(int line, List<String> lines) {
        return replaced(line + 1, line + 1, lines);
    }

    /** Writes a member at the beginning of a mapping in braces. */
    YamlLines withFirst(Node mapping, String member) {
        String text = text();
        int brace = text.indexOf('{', text.offsetByCodePoints(0, start(mapping).getIndex())) + 1;
        return of(text.substring(0, brace) + member + ", " + text.substring(brace));
    }

    private static Mark start(Node node) {
        return node.getStartMark().orElseThrow();
    }
}
