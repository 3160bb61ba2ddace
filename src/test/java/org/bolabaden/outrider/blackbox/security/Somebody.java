package org.bolabaden.outrider.blackbox.security;

/** Who could want to do harm: a row of the table. */
enum Somebody {
    STRANGER("a stranger on the private network"),
    BY_PROXY("a stranger, by a reverse proxy on the node"),
    WEB_PAGE("a page of another site, in a browser on the node"),
    LOCAL_USER("another user of the machine"),
    NODE("another node"),
    AUTHOR("who may push to services.yaml"),
    BACKEND("a backend"),
    SENTINEL("one Sentinel of three");

    private final String title;

    Somebody(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
