package org.bolabaden.outrider.alone;

/**
 * A line of {@code show servers state}. It is read without the product's parser, which is under test.
 *
 * @param up false also for a server that is stopping
 * @param checked whether its health check is enabled
 * @param fileWeight the weight in haproxy.cfg, in {@code add server} or in its SRV record
 */
record ServerRow(boolean up, boolean maintenance, boolean drain, boolean checked, int weight, int fileWeight) {
    /** A server that is not added yet, or deleted. */
    static final ServerRow ABSENT = new ServerRow(false, true, false, false, 0, 0);

    static ServerRow of(String[] fields) {
        int admin = Integer.parseInt(fields[6]);
        return new ServerRow(
                fields[5].equals("1") || fields[5].equals("2"),
                (admin & 0x01) != 0,
                (admin & 0x08) != 0,
                (Integer.parseInt(fields[13]) & 0x04) != 0,
                Integer.parseInt(fields[7]),
                Integer.parseInt(fields[8]));
    }

    boolean serves() {
        return up && !maintenance && !drain && weight > 0;
    }

    ServerRow withWeight(int other) {
        return new ServerRow(up, maintenance, drain, checked, other, fileWeight);
    }

    @Override
    public String toString() {
        return equals(ABSENT)
                ? "absent"
                : (maintenance ? "maint" : up ? "up" : "down")
                        + (drain ? "+drain" : "")
                        + (checked ? " " : "+unchecked ")
                        + weight;
    }
}
