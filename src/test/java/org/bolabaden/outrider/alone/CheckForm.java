package org.bolabaden.outrider.alone;

import java.util.List;

/** The ways to write a health check. */
enum CheckForm {
    NONE(""),
    CONNECT("check"),
    OPTIONS("check", "option httpchk"),
    GET("check", "option httpchk GET /health"),
    WITH_HOST(
            "check",
            "option httpchk",
            "http-check send meth GET uri /health/host ver HTTP/1.1 hdr Host app.example.org",
            "http-check expect status 200"),
    EXPECT_STRING("check", "option httpchk GET /health", "http-check expect string ready"),
    EXPECT_NO_ERROR("check", "option httpchk GET /health/login", "http-check expect ! rstatus ^5"),
    SERVER_PORT("check port {checkPort}", "option httpchk GET /health"),
    CONNECT_PORT(
            "check", "option httpchk", "http-check connect port {checkPort}", "http-check send meth GET uri /health"),
    TCP_CHECK(
            "check",
            "option tcp-check",
            "tcp-check send \"GET /health HTTP/1.0\\r\\n\\r\\n\"",
            "tcp-check expect string ready"),
    CONDITIONAL(
            "check",
            ".if version_atleast(2.4)",
            "option httpchk GET /health",
            ".else",
            "option httpchk GET /broken",
            ".endif");

    final String serverOptions;
    final List<String> lines;

    CheckForm(String serverOptions, String... lines) {
        this.serverOptions = serverOptions;
        this.lines = List.of(lines);
    }

    boolean hasOwnPort() {
        return this == SERVER_PORT || this == CONNECT_PORT;
    }

    boolean fails(Behaviour behaviour) {
        return switch (behaviour) {
            case HEALTHY, SLOW, FAILS_PAGES -> false;
            case FAILS_CHECKS, STARTING, FROZEN -> !lines.isEmpty();
            case DEAD -> this != NONE;
        };
    }
}
