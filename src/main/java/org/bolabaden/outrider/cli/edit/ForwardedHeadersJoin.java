package org.bolabaden.outrider.cli.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Member;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * After a merge, an entry point may have the key {@code forwardedHeaders} twice: the installer's, which lists the
 * nodes, and the owner's, which lists a CDN. Traefik refuses that, so the nodes move into the owner's list. Pure.
 */
public final class ForwardedHeadersJoin {
    private static final String LIST = "trustedIPs";
    private static final Pattern COMMENT = Pattern.compile("(?:^| )(#.*)");

    private final YamlLines lines;
    private final List<String> items;

    private ForwardedHeadersJoin(YamlLines lines, Member installers) {
        this.lines = lines;
        this.items = lines.of(installers).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("- "))
                .toList();
    }

    /** Returns the traefik.yml with one such key in each entry point; empty if the owner's list is written elsewhere. */
    public static Optional<String> in(String file) {
        YamlLines lines = YamlLines.of(file);
        for (Member entryPoint : lines.entryPoints()) {
            List<Member> keys = YamlLines.named(entryPoint.members(), "forwardedHeaders");
            Optional<Member> installers =
                    keys.reversed().stream().filter(key -> hasNodes(lines, key)).findFirst();
            if (keys.size() == 2 && installers.isPresent()) {
                return joined(lines, installers.get(), keys.get(1 - keys.indexOf(installers.get())))
                        .flatMap(joined -> in(joined.text()));
            }
        }
        return Optional.of(file);
    }

    private static boolean hasNodes(YamlLines lines, Member key) {
        return !YamlLines.isAlias(key) && lines.of(key).stream().anyMatch(line -> line.contains(TrustedNodes.MARK));
    }

    private static Optional<YamlLines> joined(YamlLines lines, Member installers, Member owners) {
        Optional<Member> list = YamlLines.named(owners.members(), LIST).stream().findFirst();
        if (!isWrittenOut(owners)
                || !list.map(ForwardedHeadersJoin::isWrittenOut).orElse(true)) {
            return Optional.empty();
        }
        YamlLines joined = new ForwardedHeadersJoin(lines, installers).into(owners, list);
        int from = YamlLines.first(installers.key());
        int moved = from < YamlLines.first(owners.key())
                ? from
                : from + joined.all().size() - lines.all().size();
        return Optional.of(joined.replaced(moved, moved + lines.of(installers).size(), List.of()));
    }

    private static boolean isWrittenOut(Member member) {
        return !YamlLines.isAlias(member)
                && !(member.value() instanceof ScalarNode scalar
                        && !scalar.getValue().isEmpty());
    }

    private YamlLines into(Member owners, Optional<Member> list) {
        if (!YamlLines.isBlock(owners.value())) {
            return lines.replaced(owners, mappingAsBlock(owners, list));
        }
        if (list.isEmpty()) {
            String margin = marginOfFirst(owners);
            return lines.insertedAfter(YamlLines.first(owners.key()), indented(margin, listAsBlock(list)));
        }
        Member own = list.get();
        if (YamlLines.isBlock(own.value())) {
            return lines.insertedAfter(YamlLines.first(own.key()), indented(marginOfFirst(own), items.stream()));
        }
        return lines.replaced(own, indented(lines.margin(own.key()), Stream.concat(comments(own), listAsBlock(list))));
    }

    private List<String> mappingAsBlock(Member owners, Optional<Member> list) {
        String margin = lines.margin(owners.key());
        Stream<String> others = owners.members()
                .filter(member -> !member.name().equalsIgnoreCase(LIST))
                .map(member -> key(member) + " " + YamlTextEditor.onOneLine(member.value()));
        List<String> block = new ArrayList<>(List.of(margin + key(owners)));
        block.addAll(indented(margin + "  ", Stream.concat(comments(owners), others)));
        block.addAll(indented(margin + "  ", listAsBlock(list)));
        return block;
    }

    private Stream<String> listAsBlock(Optional<Member> list) {
        Stream<String> own =
                list.stream().flatMap(Member::members).map(item -> "- " + YamlTextEditor.onOneLine(item.value()));
        return Stream.concat(
                Stream.of(list.map(ForwardedHeadersJoin::key).orElse(LIST + ":")),
                Stream.concat(items.stream(), own).map(item -> "  " + item));
    }

    /** Returns the key with its value's anchor. */
    private static String key(Member member) {
        return member.name() + ":"
                + member.value()
                        .getAnchor()
                        .filter(_ -> !YamlLines.isAlias(member))
                        .map(anchor -> " &" + anchor.getValue())
                        .orElse("");
    }

    private Stream<String> comments(Member member) {
        return lines.of(member).stream()
                .flatMap(line -> COMMENT.matcher(line).results())
                .map(comment -> comment.group(1));
    }

    private String marginOfFirst(Member parent) {
        Node first = parent.members().findFirst().orElseThrow().key();
        return lines.margin(first);
    }

    private static List<String> indented(String margin, Stream<String> lines) {
        return lines.map(line -> margin + line).toList();
    }
}
