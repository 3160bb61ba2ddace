package org.bolabaden.outrider.features.fleet.docker.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;

/**
 * Parses the short syntax of ports in Compose files: {@code 80}, {@code 8080:80},
 * {@code 127.0.0.1:9000-9002:80-82/udp}. Pure.
 */
final class PortSyntaxParser {
    private static final Pattern SHORT = Pattern.compile(
            "(?:(?:(?<address>\\[[0-9A-Fa-f:.]+]|[0-9A-Za-z.-]+):)?"
                    + "(?<published>[0-9]{1,5}(?:-[0-9]{1,5})?)?:)?(?<inside>[0-9]{1,5}(?:-[0-9]{1,5})?)(?:/(?<protocol>(?i:tcp|udp|sctp)))?");
    private static final int MAX = 1_000;

    private PortSyntaxParser() {}

    /**
     * Returns all ports that a text stands for.
     *
     * @throws IllegalArgumentException when the text is not in the short syntax
     */
    static List<Port> read(String text) {
        Matcher ports = SHORT.matcher(text.strip());
        if (!ports.matches()) {
            throw new IllegalArgumentException(text);
        }
        String address = ports.group("address") == null ? "" : ports.group("address");
        return ports(
                ports.group("inside"),
                ports.group("published") == null ? "" : ports.group("published"),
                address.replaceAll("[\\[\\]]", ""),
                ports.group("protocol") == null ? "tcp" : ports.group("protocol"));
    }

    /**
     * Returns the ports for the parts of a port's definition.
     *
     * @param published empty if Docker chooses the host's port, or there is none
     */
    static List<Port> ports(String inside, String published, String address, String protocol) {
        int[] within = range(inside);
        int[] outside = published.isEmpty() ? new int[] {0, 0} : range(published);
        boolean each = outside[0] > 0 && outside[1] - outside[0] == within[1] - within[0];
        List<Port> all = new ArrayList<>();
        for (int port = within[0]; port <= within[1]; port++) {
            int at = each ? outside[0] + port - within[0] : 0;
            all.add(new Port(port, at, isAll(address) ? "" : address, !protocol.equalsIgnoreCase("tcp")));
        }
        return all;
    }

    private static boolean isAll(String address) {
        return address.equals("0.0.0.0") || address.equals("::");
    }

    private static int[] range(String text) {
        String[] ends = text.split("-", 2);
        int first = Integer.parseInt(ends[0]);
        int last = ends.length == 1 ? first : Integer.parseInt(ends[1]);
        if (first < 1 || last < first || last > 65_535 || last - first > MAX) {
            throw new IllegalArgumentException(text);
        }
        return new int[] {first, last};
    }
}
