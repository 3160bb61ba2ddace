package org.bolabaden.outrider.features.fleet.docker;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An item of the label {@code outrider.tcp} or {@code outrider.tcp.public}, such as {@code 5432} or {@code 2222:22}.
 *
 * @param clients the port at which every node listens
 * @param inside the container's own port
 */
record TcpLabelPortMapping(int clients, int inside) {
    private static final Pattern FORM = Pattern.compile("(?:([0-9]{1,5}):)?([0-9]{1,5})");

    static Optional<TcpLabelPortMapping> parse(String item) {
        Matcher ports = FORM.matcher(item.strip());
        if (!ports.matches()) {
            return Optional.empty();
        }
        int inside = Integer.parseInt(ports.group(2));
        return Optional.of(
                new TcpLabelPortMapping(ports.group(1) == null ? inside : Integer.parseInt(ports.group(1)), inside));
    }

    /** Returns the well-formed items of the container's label. */
    static List<TcpLabelPortMapping> of(Container container, String label) {
        return container.label(label).stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .flatMap(item -> parse(item).stream())
                .toList();
    }
}
