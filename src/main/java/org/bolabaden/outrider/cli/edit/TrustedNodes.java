package org.bolabaden.outrider.cli.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Member;
import org.bolabaden.outrider.core.config.values.AddressRange;

/**
 * What the nodes' addresses in a traefik.yml mean to Traefik. It reads them only at its start, but needs no restart for
 * a node that the owner trusts anyway in the same list. Pure.
 *
 * @param otherLines the file without the nodes' lines
 */
public record TrustedNodes(List<String> otherLines, List<Addresses> lists) {
    /** The comment that ends the line of each node. */
    public static final String MARK = "# a node, kept by bootstrap.sh";

    /**
     * A list that has nodes.
     *
     * @param owners the addresses and ranges that the owner has added
     */
    public record Addresses(List<String> nodes, List<String> owners) {
        private boolean needs(String address) {
            return AddressRange.parse(address)
                    .filter(node -> node.isWithin(owners))
                    .isEmpty();
        }

        private Addresses needed() {
            return new Addresses(nodes.stream().filter(this::needs).toList(), owners);
        }
    }

    /** Reads a traefik.yml. */
    public static TrustedNodes in(String file) {
        YamlLines lines = YamlLines.of(file);
        List<Addresses> lists = lines.entryPoints().stream()
                .flatMap(Member::members)
                .flatMap(Member::members)
                .map(list -> addresses(list.members(), lines))
                .filter(list -> !list.nodes.isEmpty())
                .toList();
        return new TrustedNodes(
                lines.all().stream().filter(line -> !line.contains(MARK)).toList(), lists);
    }

    private static Addresses addresses(Stream<Member> items, YamlLines lines) {
        List<String> nodes = new ArrayList<>();
        List<String> owners = new ArrayList<>();
        items.forEach(item ->
                (lines.all().get(YamlLines.first(item.key())).contains(MARK) ? nodes : owners).add(item.name()));
        return new Addresses(nodes, owners);
    }

    /** Returns whether the two files differ at most in nodes that are trusted anyway. */
    public boolean meansTheSameAs(TrustedNodes other) {
        return otherLines.equals(other.otherLines)
                && lists.stream()
                        .map(Addresses::needed)
                        .toList()
                        .equals(other.lists.stream().map(Addresses::needed).toList());
    }

    /** Returns whether the file means something else with and without those addresses, each of which may be empty. */
    public boolean changesBy(String added, String removed) {
        return lists.stream()
                .anyMatch(list -> (!added.isEmpty() && !list.nodes.contains(added) && list.needs(added))
                        || (list.nodes.contains(removed) && list.needs(removed)));
    }
}
