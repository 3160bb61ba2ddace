package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's move from one IP address to another, in watcher.yaml or in a file of the registry. Pure.
 *
 * <p>Only the keys that say where a node listens or is reached change. The former address may mean something else at
 * other keys: a node that began at Docker's 172.17.0.1 keeps that address in {@code discovery.hop_bind}.
 */
public record NodeAddressEdit(String from, String to) {
    private static final Pattern KEYS = Pattern.compile(String.join(
            "|",
            "(api|status_page) (listen|agent_check)",
            "haproxy (tcp|http|https)_bind",
            "discovery edge",
            "peers list url",
            "dns address( static)?",
            "nodes \\S+ address",
            "(http|tcp) \\S+ (backends( host| url)?|sentinel sentinels)"));

    /** Returns the text with the new address in each of those values. Comments and all other characters stay. */
    public String in(String file) {
        return new YamlTextEditor(file)
                .withScalars(NodeAddressEdit::namesANode, this::inValue)
                .text();
    }

    private static boolean namesANode(List<String> path) {
        return KEYS.matcher(String.join(" ", path)).matches();
    }

    String inValue(String value) {
        if (value.equalsIgnoreCase(from)) {
            return to;
        }
        Matcher host = Pattern.compile("(?i)([a-z0-9]+://)?" + Pattern.quote(beforePort(from)) + "([:/].*)?")
                .matcher(value);
        return host.matches() ? host.replaceFirst("$1" + Matcher.quoteReplacement(beforePort(to)) + "$2") : value;
    }

    private static String beforePort(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
