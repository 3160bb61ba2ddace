package org.bolabaden.outrider.endtoend.rig;

/** Where a client asks from. */
public enum Source {
    /** On the internet; asks at a node's public address. */
    STRANGER("198.51.100.99"),
    /** In the nodes' private network; asks at a node's private address. */
    LAN("10.99.0.50"),
    /** A CDN's proxy on the internet, which an entry point may trust; asks at a node's public address. */
    CDN("198.51.100.200");

    private final String address;

    Source(String address) {
        this.address = address;
    }

    public String address() {
        return address;
    }
}
