package org.bolabaden.outrider.core.haproxy.socket;

/** HAProxy's two sockets, and how an operator sets each of them up. */
enum SocketKind {
    RUNTIME("HAProxy's runtime socket", "haproxy.socket"),
    MASTER("HAProxy's master socket", "haproxy.master_socket");

    private final String title;
    private final String key;

    SocketKind(String title, String key) {
        this.title = title;
        this.key = key;
    }

    String title() {
        return title;
    }

    /** Returns the key of watcher.yaml that has the socket's address. */
    String key() {
        return key;
    }

    /**
     * Returns the sentence that tells how to get the socket with these options, such as {@code mode 660}.
     *
     * @param newFile whether the socket's file has to change; a reload hands the old one over, with its mode and group
     */
    String instruction(String address, String options, boolean newFile) {
        return switch (this) {
            case RUNTIME ->
                "Write 'stats socket " + (address + " " + options).strip()
                        + " level admin' under 'global' in haproxy.cfg, and "
                        + (newFile ? "restart HAProxy: a reload does not renew the socket." : "reload HAProxy.");
            case MASTER -> "Start HAProxy with '-W -S " + address + "," + options.replace(' ', ',') + "'.";
        };
    }
}
