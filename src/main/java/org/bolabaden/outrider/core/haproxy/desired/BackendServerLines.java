package org.bolabaden.outrider.core.haproxy.desired;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.haproxy.cfg.ConfigLineTokenizer;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;

/**
 * The servers that a haproxy.cfg gives one backend. Pure.
 *
 * @param servers in the file's order
 * @param defaults the options that {@code default-server} gives to a server written after them
 * @param conditional whether some of these lines stand between {@code .if} and {@code .endif}
 */
public record BackendServerLines(List<Line> servers, List<String> defaults, boolean conditional) {

    // The built-in templates write a server twice if a start of HAProxy needs another line than a reload.
    private static final Pattern AT_A_RELOAD =
            Pattern.compile("\\.if .*\\(OUTRIDER_CHECK\\)\n(.*\n)\\.else\n.*\n.*\n\\.endif\n");
    /**
     * One {@code server} or {@code server-template} line.
     *
     * @param address as it is written, with its port
     * @param words the options, those of {@code default-server} in front
     */
    public record Line(String name, String address, List<String> words) {
        public ServerOptions options() {
            return ServerOptions.of(words);
        }

        /** Returns the server's address without its port and without brackets. */
        public String host() {
            String bare = address.replaceFirst("^(ipv4|ipv6|tcp4?|tcp6)@", "");
            int colon = bare.lastIndexOf(':');
            boolean port = colon >= 0 && (bare.indexOf(':') == colon || bare.startsWith("["));
            return (port ? bare.substring(0, colon) : bare).replaceAll("[\\[\\]]", "");
        }
    }

    /** Reads the {@code backend} and {@code listen} sections of a configuration, by their name. */
    public static Map<String, BackendServerLines> byBackend(String configuration) {
        Map<String, BackendServerLines> backends = new HashMap<>();
        // These hold the default-server options of each named defaults section, and of the latest defaults section.
        Map<String, List<String>> named = new HashMap<>();
        List<String> latest = List.of();
        int conditions = 0;
        for (HandWrittenConfigSections.Section section : HandWrittenConfigSections.split(
                AT_A_RELOAD.matcher(configuration).replaceAll("$1"))) {
            List<String> head = ConfigLineTokenizer.of(section.lines().getFirst());
            String name = head.size() > 1 && !head.get(1).equals("from") ? head.get(1) : "";
            int from = head.indexOf("from");
            boolean isDefaults = section.word().equals("defaults");
            List<String> inherited = from > 0 && from + 1 < head.size()
                    ? named.getOrDefault(head.get(from + 1), List.of())
                    : isDefaults ? List.of() : latest;
            BackendServerLines read = read(section.lines(), inherited, conditions);
            conditions += section.lines().stream()
                    .mapToInt(BackendServerLines::condition)
                    .sum();
            if (isDefaults) {
                named.put(name, read.defaults);
                latest = read.defaults;
            } else if (!name.isEmpty()
                    && (section.word().equals("backend") || section.word().equals("listen"))) {
                backends.put(name, read);
            }
        }
        return backends;
    }

    private static BackendServerLines read(List<String> lines, List<String> inherited, int conditions) {
        List<String> defaults = inherited;
        List<Line> servers = new ArrayList<>();

        boolean conditional = false;
        int depth = conditions;
        for (String line : lines) {
            depth += condition(line);
            List<String> words = ConfigLineTokenizer.of(line);
            int options = switch (words.isEmpty() ? "" : words.getFirst()) {
                case "default-server" -> 1;
                case "server" -> 3;
                case "server-template" -> 4;
                default -> Integer.MAX_VALUE;
            };
            if (words.size() >= options) {
                conditional |= depth > 0;
                List<String> all = new ArrayList<>(defaults);
                all.addAll(words.subList(options, words.size()));
                if (options == 1) {
                    defaults = all;
                } else if (!words.get(1).equals(ServerRef.WAITING)) {
                    servers.add(new Line(words.get(1), words.get(options - 1), all));
                }
            }
        }
        return new BackendServerLines(servers, defaults, conditional);
    }

    private static int condition(String line) {
        String bare = line.strip();
        return bare.startsWith(".if") ? 1 : bare.startsWith(".endif") ? -1 : 0;
    }

    /** Returns true if the file has a line for the server of this name. */
    public boolean has(String server) {
        return servers.stream().anyMatch(line -> line.name().equals(server));
    }

    /** Returns true if the name is that of a line and a number, as {@code server-template} names its servers. */
    boolean hasSlot(String server) {
        return servers.stream()
                .anyMatch(line -> server.startsWith(line.name())
                        && server.substring(line.name().length()).matches("\\d+"));
    }
}
