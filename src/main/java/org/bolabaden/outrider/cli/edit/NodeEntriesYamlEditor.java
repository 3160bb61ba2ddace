package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Member;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * The places where a file of the registry names one node. Pure.
 *
 * @param address the node's private address; empty if the node is reached by its name
 */
public record NodeEntriesYamlEditor(String name, Optional<String> address) {
    private static final List<String> NODES = List.of("nodes");
    // The service and the ports that bootstrap.sh gives a node with the profile redis.
    private static final List<String> REDIS_BACKENDS = List.of("tcp", "redis-main", "backends");
    private static final List<String> REDIS_SENTINELS = List.of("tcp", "redis-main", "sentinel", "sentinels");
    private static final int REDIS_PORT = 6380;
    private static final int SENTINEL_PORT = 26379;

    /** Whether the file has entries under {@code nodes}. */
    public static boolean listsNodes(String file) {
        return !new YamlTextEditor(file).members(NODES).isEmpty();
    }

    /** Returns the text of a registry file with this node appended to {@code nodes}. */
    public String amongNodes(String file) {
        return new YamlTextEditor(file)
                .with(
                        NODES,
                        name + ": "
                                + address.map(one -> "{address: \"" + one + "\"}")
                                        .orElse("{}"))
                .text();
    }

    /**
     * Returns the text of a registry file with this node's Redis and Sentinel added to the service {@code redis-main},
     * if the file has that service.
     */
    public String withRedis(String file) {
        String host =
                address.map(one -> one.contains(":") ? "[" + one + "]" : one).orElse(name);
        YamlTextEditor text =
                including(new YamlTextEditor(file), REDIS_BACKENDS, "{host: " + name + ", port: " + REDIS_PORT + "}");
        return including(text, REDIS_SENTINELS, "\"" + host + ":" + SENTINEL_PORT + "\"")
                .text();
    }

    /**
     * Returns the text of a registry file with this node, its backends and its Sentinels removed. A list that names no
     * other node stays as it is.
     */
    public String erasedFrom(String file) {
        YamlTextEditor text = new YamlTextEditor(file).without(NODES, this::isOurs);
        for (String section : List.of("http", "tcp")) {
            for (Member service : text.members(List.of(section))) {
                for (List<String> list : List.of(List.of("backends"), NODES, List.of("sentinel", "sentinels"))) {
                    // Edit only the lists that name this node: each edit parses the whole file again, which may have
                    // thousands of services.
                    if (names(service, list)) {
                        text = text.without(
                                Stream.concat(Stream.of(section, service.name()), list.stream())
                                        .toList(),
                                this::isOurs);
                    }
                }
            }
        }
        return text.text();
    }

    /** The services in the file that have a backend on this node. */
    public List<String> servicesIn(String file) {
        YamlTextEditor text = new YamlTextEditor(file);
        return Stream.of("http", "tcp")
                .flatMap(section -> text.members(List.of(section)).stream())
                .filter(service -> names(service, List.of("backends")))
                .map(Member::name)
                .toList();
    }

    private boolean names(Member service, List<String> path) {
        Optional<Member> list = Optional.of(service);
        for (String key : path) {
            list = list.flatMap(parent -> parent.find(key));
        }
        return list.stream().flatMap(Member::members).anyMatch(this::isOurs);
    }

    private YamlTextEditor including(YamlTextEditor text, List<String> list, String item) {
        List<Member> present = text.members(list);
        return present.isEmpty() || present.stream().anyMatch(this::isOurs) ? text : text.with(list, item);
    }

    /**
     * Returns true if the YAML entry refers to this node by name or address: alone, as {@code host:port}, or as {@code
     * {host: …}}.
     */
    private boolean isOurs(Member member) {
        String host = member.find("host")
                .map(entry -> entry.value() instanceof ScalarNode scalar ? scalar.getValue() : "")
                .orElseGet(() -> member.name().replaceFirst(":[0-9]+$", ""))
                .replaceAll("^\\[|]$|\\.$", "");
        return host.equalsIgnoreCase(name)
                || address.filter(host::equalsIgnoreCase).isPresent();
    }
}
