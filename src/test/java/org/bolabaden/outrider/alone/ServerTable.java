package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A response to {@code show servers state}. It finds a server by its address, since SRV records fill a template in any
 * order.
 */
record ServerTable(Map<String, List<String[]>> linesByBackend) {
    static ServerTable of(String response) {
        return new ServerTable(response.lines()
                .filter(line -> !line.startsWith("#") && !line.contains(Scenario.SPARES))
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 13)
                .collect(Collectors.groupingBy(fields -> fields[1])));
    }

    List<ServerRow> rows(DrawnBackend backend) {
        return backend.eachServer()
                .mapToObj(server -> line(backend, server).map(ServerRow::of).orElse(ServerRow.ABSENT))
                .toList();
    }

    /** Returns the server's name for a command. */
    String name(DrawnBackend backend, int server) {
        return backend.name() + "/"
                + line(backend, server).map(fields -> fields[3]).orElse("s" + server);
    }

    private Optional<String[]> line(DrawnBackend backend, int server) {
        return linesByBackend.getOrDefault(backend.name(), List.of()).stream()
                .filter(fields -> backend.isAt(server, fields[4]))
                .findFirst();
    }
}
