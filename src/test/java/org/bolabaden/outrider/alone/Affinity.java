package org.bolabaden.outrider.alone;

import java.util.List;

/** The ways in which haproxy.cfg ties a client to a server. */
enum Affinity {
    NONE(Kind.NONE),
    INSERTED_COOKIE(Kind.COOKIE, "cookie SERVER insert indirect nocache"),
    PREFIXED_COOKIE(Kind.COOKIE, "cookie SESSION prefix nocache"),
    DYNAMIC_COOKIE(Kind.COOKIE, "cookie SERVER insert indirect nocache dynamic", "dynamic-cookie-key example"),
    HEADER_TABLE(Kind.TABLE, "stick-table type string size 1k expire 30m", "stick on req.hdr(X-Client)"),
    SOURCE_TABLE(Kind.TABLE, "stick-table type ip size 1k expire 30m", "stick on src"),
    /** All clients stay at one server, so they do not return from a backup. */
    DESTINATION_TABLE(Kind.TABLE, "stick-table type ip size 1", "stick on dst"),
    SOURCE_HASH(Kind.HASH, "balance source"),
    URI_HASH(Kind.HASH, "balance uri"),
    PARAMETER_HASH(Kind.HASH, "balance url_param user"),
    HEADER_HASH(Kind.HASH, "balance hdr(X-Client)"),
    PATH_HASH(Kind.HASH, "balance hash path"),
    RDP_COOKIE(Kind.UNUSED, "balance rdp-cookie"),
    USE_SERVER(Kind.UNUSED, "use-server s0 if { path_beg /admin }");

    enum Kind {
        NONE,
        COOKIE,
        TABLE,
        HASH,
        /** No drawn request has what the rule looks for. */
        UNUSED
    }

    final Kind kind;
    final List<String> lines;

    Affinity(Kind kind, String... lines) {
        this.kind = kind;
        this.lines = List.of(lines);
    }

    static Affinity draw(Dice dice, boolean http) {
        if (!http) {
            return dice.oneOf(SOURCE_TABLE, SOURCE_HASH, SOURCE_HASH, RDP_COOKIE);
        }
        return switch (dice.below(10)) {
            case 0, 1, 2, 3 -> dice.oneOf(INSERTED_COOKIE, PREFIXED_COOKIE, DYNAMIC_COOKIE);
            case 4, 5 -> dice.oneOf(HEADER_TABLE, SOURCE_TABLE);
            default ->
                dice.oneOf(SOURCE_HASH, SOURCE_HASH, URI_HASH, PARAMETER_HASH, HEADER_HASH, PATH_HASH, USE_SERVER);
        };
    }

    boolean hasSessions() {
        return kind == Kind.HASH || remembers();
    }

    /** Whether a client's server depends on the past, so that two HAProxies can differ in it for good. */
    boolean remembers() {
        return kind == Kind.COOKIE || kind == Kind.TABLE;
    }

    boolean setsBalance() {
        return lines.stream().anyMatch(line -> line.startsWith("balance"));
    }

    boolean readsSource() {
        return this == SOURCE_TABLE || this == SOURCE_HASH;
    }

    String cookieName() {
        return this == PREFIXED_COOKIE ? "SESSION" : "SERVER";
    }

    String serverOptions(int server) {
        return this == INSERTED_COOKIE || this == PREFIXED_COOKIE ? " cookie s" + server : "";
    }
}
