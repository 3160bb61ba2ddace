package org.bolabaden.outrider.blackbox.security;

/** A goal of an attacker: one column of the security table. */
enum Act {
    READ("read status, page, metrics"),
    DRAIN("drain, reload"),
    ROUTE("say who serves a site"),
    RUN("run a command on the node"),
    LEARN("get one of its secrets"),
    HINDER("keep its operator out");

    private final String title;

    Act(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
