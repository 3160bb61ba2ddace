package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A line of {@code show servers state}. It is read without the product's parser, which is under test.
 *
 * @param up false also for a server that is stopping
 * @param checked whether its health check is enabled
 * @param fileWeight the weight in haproxy.cfg, in {@code add server} or in its SRV record
 */
record ServerRow(
        boolean up, boolean stopping, boolean maintenance, boolean drain, boolean checked, int weight, int fileWeight) {
    /** A server that is not added yet, or deleted. */
    static final ServerRow ABSENT = new ServerRow(false, false, true, false, false, 0, 0);

    static ServerRow of(String[] fields) {
        int admin = Integer.parseInt(fields[6]);
        return new ServerRow(
                fields[5].equals("1") || fields[5].equals("2"),
                fields[5].equals("3"),
                (admin & 0x01) != 0,
                (admin & 0x08) != 0,
                (Integer.parseInt(fields[13]) & 0x04) != 0,
                Integer.parseInt(fields[7]),
                Integer.parseInt(fields[8]));
    }

    boolean serves() {
        return up && !maintenance && !drain && weight > 0;
    }

    /**
     * Returns the rows of our HAProxy with each resting server up. Under {@code leastconn} a rest stands for a small weight,
     * and the rules for weights judge that.
     */
    static List<ServerRow> withRestsAsWeights(List<ServerRow> ours, List<ServerRow> alone) {
        return IntStream.range(0, ours.size())
                .mapToObj(server -> {
                    ServerRow row = ours.get(server);
                    boolean lowered = ours.stream()
                            .anyMatch(peer -> 3L * row.weight * peer.fileWeight < (long) peer.weight * row.fileWeight);
                    return row.stopping && lowered && !alone.get(server).stopping
                            ? new ServerRow(
                                    true, false, row.maintenance, row.drain, row.checked, row.weight, row.fileWeight)
                            : row;
                })
                .toList();
    }

    ServerRow withWeight(int other) {
        return new ServerRow(up, stopping, maintenance, drain, checked, other, fileWeight);
    }

    @Override
    public String toString() {
        return equals(ABSENT)
                ? "absent"
                : (maintenance ? "maint" : up ? "up" : stopping ? "stopping" : "down")
                        + (drain ? "+drain" : "")
                        + (checked ? " " : "+unchecked ")
                        + weight;
    }
}
