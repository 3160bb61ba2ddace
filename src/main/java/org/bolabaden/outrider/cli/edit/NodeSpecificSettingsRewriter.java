package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites one node's settings for another node, which keeps its name, its addresses and its own certificates. Pure.
 *
 * <p>An address changes only where a program listens at it. Elsewhere, as in the URL of an auth server, it means the
 * first node.
 */
public record NodeSpecificSettingsRewriter(Host from, Host to) {
    private static final List<String> DNS_ADDRESS = List.of("dns", "address");
    private static final List<List<String>> OWN_KEYS = Stream.of(
                    "node",
                    "public",
                    "source",
                    "state_dir",
                    "api listen",
                    "api tls",
                    "haproxy tcp_bind",
                    "discovery edge",
                    "discovery hop_bind",
                    "peers list",
                    "peers certificate_file",
                    "peers key_file",
                    "certificates import_dir",
                    // The installer renames these two once that node's Traefik has the new names.
                    "traefik http_entrypoint",
                    "traefik https_entrypoint")
            .map(keys -> List.of(keys.split(" ")))
            .toList();
    private static final Pattern BIND = Pattern.compile("(?m)^[ \\t]*bind[ \\t]+\\S+");
    private static final Pattern BOUND_ADDRESS = Pattern.compile("[^\\s,@]+");

    /**
     * A node.
     *
     * @param publicAddress empty text if it is not known
     * @param dockerAddress empty text if it is not known
     * @param watcher the text of its watcher.yaml
     */
    public record Host(String name, String address, String publicAddress, String dockerAddress, String watcher) {
        private Optional<String> value(List<String> keys) {
            return new YamlTextEditor(watcher).value(keys);
        }

        private boolean isPublic() {
            return value(List.of("public")).filter("true"::equals).isPresent();
        }

        private String outerAddress() {
            return value(DNS_ADDRESS)
                    .map(text -> text.replace("\"", ""))
                    .filter(text -> text.matches("[0-9a-fA-F.:]+"))
                    .orElse(publicAddress);
        }
    }

    /** Returns the other node's version of the file with that path below the configuration directory. */
    public String of(String file, String text) {
        return switch (file) {
            case "watcher.yaml" -> watcher(text);
            case "traefik/traefik.yml" ->
                listeners(text, "(?i)entryPoints \\S+ address").text();
            case "traefik/dynamic/certificates.yaml" -> text.replace("." + from.name, "." + to.name);
            case "haproxy/base.cfg" ->
                BIND.matcher(text)
                        .replaceAll(line -> Matcher.quoteReplacement(BOUND_ADDRESS
                                .matcher(line.group())
                                .replaceAll(one -> Matcher.quoteReplacement(listener(one.group())))));
            default -> text;
        };
    }

    private String watcher(String text) {
        YamlTextEditor watcher = listeners(
                text, "api agent_check|status_page listen|haproxy https?_bind|dns withdraw_on unhealthy_edge check");
        for (List<String> keys : OWN_KEYS) {
            watcher = watcher.withValue(keys, to.value(keys));
        }
        Optional<String> address = watcher.value(DNS_ADDRESS).flatMap(this::recordAddress);
        return watcher.withValue(address.isPresent() ? DNS_ADDRESS : List.of("dns"), address)
                .text();
    }

    /**
     * Empty if the other node's public address is unknown. That node then gets no {@code dns}, since it must not
     * publish this one's. Nor does a private node get a way to look its address up, which would send clients to it.
     */
    private Optional<String> recordAddress(String written) {
        return to.value(DNS_ADDRESS)
                .or(() -> Optional.of(to.publicAddress)
                        .filter(address -> !address.isEmpty())
                        .map(address -> '"' + address + '"'))
                .or(() -> Optional.of('"' + to.address + '"')
                        .filter(_ -> written.replace("\"", "").equals(from.address)))
                .or(() -> Optional.of(written)
                        .filter(source -> to.isPublic() && source.matches(".*\\b(echo|interface): .*")));
    }

    private YamlTextEditor listeners(String text, String keys) {
        return new YamlTextEditor(text)
                .withScalars(path -> String.join(" ", path).matches(keys), this::listener);
    }

    private String listener(String value) {
        for (NodeAddressEdit change : List.of(
                new NodeAddressEdit(from.address, to.address),
                new NodeAddressEdit(from.outerAddress(), to.outerAddress()),
                new NodeAddressEdit(from.dockerAddress, to.dockerAddress))) {
            if (change.from().isEmpty() || change.inValue(value).equals(value)) {
                continue;
            }
            if (change.to().isEmpty()) {
                throw new IllegalArgumentException(
                        from.name + " listens at " + value + ", and the matching address of " + to.name
                                + " is unknown. Give --public-address, or mark that listener with '# this node only'");
            }
            return change.inValue(value);
        }
        return value;
    }
}
