package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds the addresses that would lead to another program if a setting were copied to another node. Every key counts,
 * unless it is known to name no program. An address at which the shared settings themselves listen is the same program
 * on every node. Pure.
 *
 * @param dockerNetworks the container networks of both nodes
 * @param loopbackNames the names that /etc/hosts of either node gives to the loopback
 * @param nodeAddresses the private addresses of the fleet's nodes, which mean the same everywhere
 * @param takenPorts the ports at which programs listen on the other node now
 */
public record HostLocalAddresses(
        List<String> dockerNetworks, Set<String> loopbackNames, Set<String> nodeAddresses, Set<String> takenPorts) {
    private static final String SHARED_MARK = "# same on every node";
    private static final List<String> DEFAULT_BRIDGE = List.of("172.17.0.0/16");
    private static final Pattern DOCKERS_NAMES = Pattern.compile(".*\\.(docker|containers)\\.internal|host-gateway");
    private static final String INSTALLERS_SOCKET = "/run/docker-filter/docker.sock";
    private static final Pattern LISTENER = Pattern.compile(
            "(?i)entryPoints\\.[^.]+\\.address|(api|status_page)\\.(listen|agent_check)|(haproxy|discovery)\\.\\w+_bind"
                    + "|(frontend|listen|peers|log-forward) .*\\.(dgram-)?bind|global\\.stats");
    // These keys have clients' addresses, or names that are only compared or sent on.
    private static final Pattern NO_TARGET = Pattern.compile("(?i)(.*\\.)?("
            + "rule|sourceRange|\\w*(trusted|excluded|allowed|denied|blocked)_?(IPs?|proxies)|(allow|white|deny|block)list"
            + "|hostname|serverName|main|sans|title|(custom\\w+Headers|healthCheck\\.headers)\\.[^.]+"
            + "|middlewares\\.[^.]+\\.(headers|redirectRegex)\\.\\w+)"
            + "|.*\\.(acl|option|description)");
    private static final Pattern HEADER_OR_CONDITION =
            Pattern.compile("(^| )(if|unless|(set|add|replace)-header|redirect|hdr|sni|check-sni|verifyhost) .*");

    /** The texts of a node's files, by their paths below the configuration directory. */
    public record Change(Map<String, String> present, Map<String, String> sent, Map<String, String> merged) {}

    /**
     * Returns a line for each new or changed setting of that file that has such an address, and is not marked as
     * shared.
     */
    public List<String> in(String file, Change change) {
        List<Setting> accepted = Stream.of(
                        settings(file, change.present()), marked(file, change.sent()), marked(file, change.merged()))
                .flatMap(List::stream)
                .toList();
        List<WrittenAddress> own = sharedListeners(change);
        return settings(file, change.merged()).stream()
                .filter(setting -> accepted.stream().noneMatch(setting::isSameAs))
                .flatMap(setting -> targets(file, setting)
                        .filter(target -> isLocal(target) && own.stream().noneMatch(listener -> listener.takes(target)))
                        .map(target -> file + " has the host-local address " + target + place(file, setting)))
                .distinct()
                .toList();
    }

    private static String place(String file, Setting setting) {
        if (Setting.isNamed(file)) {
            return "; to share this file, add the line '" + SHARED_MARK + "' at its end";
        }
        return setting.key().isEmpty() ? "" : " at " + setting.key();
    }

    private static List<Setting> settings(String file, Map<String, String> texts) {
        return Setting.of(file, texts.getOrDefault(file, ""));
    }

    /** The mark covers its line and the block below it. As the first line of a dynamic file, or any line of a named one, it covers the file. */
    private static List<Setting> marked(String file, Map<String, String> texts) {
        List<String> lines = texts.getOrDefault(file, "").lines().toList();
        if (file.startsWith("traefik/dynamic/")
                && !lines.isEmpty()
                && lines.getFirst().startsWith(SHARED_MARK)) {
            return settings(file, texts);
        }
        if (Setting.isNamed(file) && lines.stream().anyMatch(line -> line.startsWith(SHARED_MARK))) {
            return settings(file, texts);
        }
        List<Integer> marks = IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).strip().indexOf(SHARED_MARK) > 0)
                .boxed()
                .toList();
        return settings(file, texts).stream()
                .filter(setting -> marks.stream().anyMatch(mark -> covers(lines, mark, setting.line())))
                .toList();
    }

    private static boolean covers(List<String> lines, int mark, int line) {
        int depth = depthOf(lines.get(mark));
        return line >= mark
                && lines.subList(mark + 1, Math.min(line + 1, lines.size())).stream()
                        .allMatch(below -> below.matches("\\s*(#.*)?") || depthOf(below) > depth);
    }

    /** The items of a YAML list may be indented like its key. */
    private static int depthOf(String line) {
        String text = line.stripLeading();
        return 2 * (line.length() - text.length()) + (text.startsWith("- ") ? 1 : 0);
    }

    /** A new listener does not count if its port is taken, because the clients would reach the program that has it. */
    private List<WrittenAddress> sharedListeners(Change change) {
        List<WrittenAddress> present = listeners(change.present());
        List<WrittenAddress> merged = listeners(change.merged());
        return listeners(change.sent()).stream()
                .filter(merged::contains)
                .filter(listener -> present.contains(listener) || !takenPorts.contains(listener.port()))
                .toList();
    }

    private static List<WrittenAddress> listeners(Map<String, String> texts) {
        return Stream.of("watcher.yaml", "traefik/traefik.yml", Setting.HAPROXY_FILE)
                .flatMap(file -> settings(file, texts).stream())
                .filter(setting -> LISTENER.matcher(setting.key()).matches()
                        && !setting.value().endsWith("/udp"))
                .flatMap(setting -> WrittenAddress.in(setting.value()).stream())
                .toList();
    }

    private static Stream<WrittenAddress> targets(String file, Setting setting) {
        if (LISTENER.matcher(setting.key()).matches()
                || NO_TARGET.matcher(setting.key()).matches()) {
            return Stream.empty();
        }
        if (Setting.isNamed(file)) {
            // Without a key, only a host with a port is surely a target. A plugin's source is no setting.
            return file.startsWith("traefik/plugins-local/")
                    ? Stream.empty()
                    : WrittenAddress.in(setting.value()).stream()
                            .filter(address ->
                                    !address.host().isEmpty() && !address.port().isEmpty());
        }
        if (!file.equals(Setting.HAPROXY_FILE)) {
            return WrittenAddress.in(setting.value()).stream();
        }
        if (setting.key().endsWith(".server") && setting.value().matches("\\S+ /.*")) {
            return Stream.of(WrittenAddress.socket(setting.value().split(" ", -1)[1]));
        }
        return WrittenAddress.in(HEADER_OR_CONDITION.matcher(setting.value()).replaceFirst("")).stream();
    }

    private boolean isLocal(WrittenAddress target) {
        String host = target.host();
        if (target.isSocket()) {
            return !host.equals(INSTALLERS_SOCKET);
        }
        if (nodeAddresses.contains(host)) {
            return false;
        }
        return host.isEmpty()
                || LoopbackHostMatcher.has(host)
                || DOCKERS_NAMES.matcher(host).matches()
                || (loopbackNames.contains(host) && !target.port().isEmpty())
                || (HostName.isAddress(host) && isOfDocker(host));
    }

    private boolean isOfDocker(String host) {
        return HostName.literal(host)
                .filter(address ->
                        AddressRange.areWith(address, dockerNetworks) || AddressRange.areWith(address, DEFAULT_BRIDGE))
                .isPresent();
    }
}
