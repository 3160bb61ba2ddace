package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A line of {@code show servers state}. It is read without the product's parser, which is under test. */
record ServerRow(boolean up, boolean maintenance, boolean drain, int weight) {
    static Map<String, List<ServerRow>> byBackend(String states) {
        return states.lines()
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 8 && !fields[0].equals("#"))
                .collect(Collectors.groupingBy(
                        fields -> fields[1], Collectors.mapping(ServerRow::of, Collectors.toList())));
    }

    private static ServerRow of(String[] fields) {
        int admin = Integer.parseInt(fields[6]);
        return new ServerRow(
                !fields[5].equals("0"), (admin & 0x01) != 0, (admin & 0x08) != 0, Integer.parseInt(fields[7]));
    }

    boolean serves() {
        return up && !maintenance && !drain && weight > 0;
    }

    @Override
    public String toString() {
        return (maintenance ? "maint" : up ? "up" : "down") + (drain ? "+drain " : " ") + weight;
    }
}
