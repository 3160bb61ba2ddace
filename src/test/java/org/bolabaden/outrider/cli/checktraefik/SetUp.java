package org.bolabaden.outrider.cli.checktraefik;

import static org.bolabaden.outrider.cli.checktraefik.RepeatedHttpRequest.http;
import static org.bolabaden.outrider.cli.checktraefik.RepeatedHttpRequest.https;
import static org.bolabaden.outrider.cli.checktraefik.RepeatedTcpRequest.session;
import static org.bolabaden.outrider.cli.checktraefik.RepeatedTcpRequest.tcp;

import java.util.List;

/**
 * A proxy configuration written without Outrider in mind, its operator's first services.yaml, and its clients.
 *
 * @param files the directory of the files, below {@code src/test/resources/beside}
 * @param title a short description of the set-up
 */
record SetUp(String files, String title, List<RepeatingClient> clients) {
    private static final String ANNA = "anna:sturdy-otter-71";
    private static final String LOGIN = "401 Unauthorized, Www-Authenticate: Basic realm=\"traefik\"";

    /** All of them. */
    static final List<SetUp> ALL = List.of(
            new SetUp(
                    "haproxy/patroni",
                    "PostgreSQL's primary, found by `option httpchk` at Patroni's port",
                    tcp(15432, "WHO").gets("node1"),
                    session(15432, "WHO").gets("node1")),
            new SetUp(
                    "haproxy/redis",
                    "Redis' primary, found by `tcp-check expect string role:master`",
                    tcp(16379, "ROLE").gets("master"),
                    session(16379, "ROLE").gets("master")),
            new SetUp(
                    "haproxy/mysql",
                    "MySQL, its replica on this node being `backup`",
                    tcp(13306, "WHO").gets("node1"),
                    session(13306, "WHO").gets("node1")),
            new SetUp(
                    "haproxy/galera",
                    "Galera, written on one node alone: the others are `backup`, `option httpchk` on a port of its own",
                    tcp(13316, "WHO").gets("node1"),
                    session(13316, "WHO").gets("node1")),
            new SetUp(
                    "haproxy/tls",
                    "TLS to the backends: `ssl verify none`, and with a `ca-file`",
                    http(18104, "nas.example.org/").gets("200 nas by https"),
                    http(18104, "vault.example.org/").gets("200 vault by https")),
            new SetUp(
                    "haproxy/proxy-protocol",
                    "`send-proxy-v2` to the backends, `balance leastconn`",
                    http(18105, "www.example.org/").gets("200 node1 for 10.8.0.100", "200 node3 for 10.8.0.100")),
            new SetUp(
                    "haproxy/cookies",
                    "Sticky sessions by `cookie`, one backend on this node",
                    http(18106, "shop.example.org/cart")
                            .with("Cookie: SERVERID=app1")
                            .gets("200 node1"),
                    http(18106, "shop.example.org/cart")
                            .with("Cookie: SERVERID=app2")
                            .gets("200 node2"),
                    http(18106, "shop.example.org/cart")
                            .with("Cookie: SERVERID=app3")
                            .gets("200 node3")),
            new SetUp(
                    "haproxy/maps",
                    "Backends by a `map` of host names, with a default",
                    http(18107, "blog.example.org/").gets("200 node1 with the blog", "200 node3 with the blog"),
                    http(18107, "forum.example.org/").gets("200 node1 with the forum"),
                    http(18107, "unknown.example.org/").gets("404 no such site")),
            new SetUp(
                    "haproxy/sni",
                    "TCP by the name in the TLS handshake (`req.ssl_sni`)",
                    https(18108, "chat.example.org/").gets("200 chat"),
                    https(18108, "files.example.org/").gets("200 files")),
            new SetUp(
                    "haproxy/api",
                    "An API that answers 404 at `/`",
                    http(18109, "api.example.org/v1/items").gets("200 node1", "200 node3"),
                    http(18109, "api.example.org/").gets("404")),
            new SetUp(
                    "haproxy/login",
                    "An application with a login of its own, one behind `http-request auth`",
                    http(18110, "metrics.example.org/").gets("401"),
                    http(18110, "metrics.example.org/").as(ANNA).gets("200 metrics"),
                    http(18110, "wiki.example.org/").gets("401, www-authenticate: Basic realm=\"Wiki\""),
                    http(18110, "wiki.example.org/").as(ANNA).gets("200 wiki")),
            new SetUp(
                    "haproxy/source",
                    "A frontend and a backend of one name, `balance source`",
                    http(18111, "game.example.org/").from(101).keeps("200 node1", "200 node3"),
                    http(18111, "game.example.org/").from(102).keeps("200 node1", "200 node3"),
                    http(18111, "game.example.org/").from(103).keeps("200 node1", "200 node3"),
                    http(18111, "game.example.org/").from(104).keeps("200 node1", "200 node3")),
            new SetUp(
                    "haproxy/weights",
                    "A canary by `weight`, one server emptied by `weight 0`, one `disabled`",
                    http(18112, "news.example.org/").gets("200 stable", "200 canary")),
            new SetUp(
                    "traefik/login",
                    "Routers with `basicAuth`, one of them with its host's name",
                    http(18000, "metrics.example.org/").gets(LOGIN),
                    http(18000, "metrics.example.org/").as(ANNA).gets("200 metrics"),
                    http(18000, "wiki.example.org/").gets(LOGIN),
                    http(18000, "wiki.example.org/").as(ANNA).gets("200 wiki")),
            new SetUp(
                    "traefik/paths",
                    "Two services on one host by path, routed by another provider (as labels are)",
                    http(18000, "app.example.org/page").gets("200 app at /page"),
                    http(18000, "app.example.org/api/items").gets("200 api at /items")),
            new SetUp(
                    "traefik/priority",
                    "`HostRegexp` with a priority, and a page for all other hosts",
                    http(18000, "one.apps.example.org/").gets("200 node1, tenants: yes", "200 node3, tenants: yes"),
                    http(18000, "two.apps.example.org/").gets("200 node1, tenants: yes", "200 node3, tenants: yes"),
                    http(18000, "unknown.example.org/").gets("404 nothing here")),
            new SetUp(
                    "traefik/sticky",
                    "A sticky cookie and a health check of its own, one backend on this node",
                    http(18000, "shop.example.org/").keepingTheCookie().keeps("200 node1", "200 node2", "200 node3"),
                    http(18000, "shop.example.org/").keepingTheCookie().keeps("200 node1", "200 node2", "200 node3"),
                    http(18000, "shop.example.org/").gets("200 node1", "200 node2", "200 node3")),
            new SetUp(
                    "traefik/https",
                    "A redirect to HTTPS, `ruleSyntax: v2` and security headers",
                    http(18000, "bank.example.org/").gets("301 Moved Permanently, Location: https://bank.example.org/"),
                    https(18443, "bank.example.org/").gets("200 bank, Strict-Transport-Security: max-age=31536000"),
                    https(18443, "www.bank.example.org/")
                            .gets("200 bank, Strict-Transport-Security: max-age=31536000")));

    private SetUp(String files, String title, RepeatingClient... clients) {
        this(files, title, List.of(clients));
    }

    /** Its name among those of its proxy. */
    String name() {
        return files.substring(files.indexOf('/') + 1);
    }

    @Override
    public String toString() {
        return title;
    }
}
