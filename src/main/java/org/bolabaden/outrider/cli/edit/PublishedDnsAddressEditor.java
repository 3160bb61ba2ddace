package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Set;

/** Changes the address that a node publishes in DNS, in the text of watcher.yaml. Pure. */
public final class PublishedDnsAddressEditor {
    private static final List<String> SINGLE = List.of("dns", "address");
    private static final List<String> LIST = List.of("dns", "address", "static");

    private PublishedDnsAddressEditor() {}

    /** Returns the text with that address in place of all written ones. An interface or echo services stay. */
    public static String set(String file, String address) {
        YamlTextEditor text = new YamlTextEditor(file);
        List<YamlTextEditor.Member> listed = text.members(LIST);
        return text.without(
                        LIST, member -> !member.name().equals(listed.getFirst().name()))
                .withScalars(Set.of(SINGLE, LIST)::contains, _ -> address)
                .text();
    }
}
