package org.bolabaden.outrider.alone;

/** One server of a backend. Its weight is negative if the file leaves it to HAProxy's default. */
record DrawnServer(int weight, Role role) {
    enum Role {
        ACTIVE,
        BACKUP,
        DISABLED,
        /** The file lacks it, and the operator sends {@code add server}. */
        ADDED
    }

    String options() {
        return (weight < 0 ? "" : " weight " + weight)
                + switch (role) {
                    case BACKUP -> " backup";
                    case DISABLED -> " disabled";
                    case ACTIVE, ADDED -> "";
                };
    }
}
