package org.bolabaden.outrider.core.haproxy.follow;

import java.util.List;
import java.util.stream.Stream;

/**
 * One way to write a health check in haproxy.cfg.
 *
 * @param since the first version of HAProxy that takes it
 * @param lines separated by semicolons; BACKEND begins the backend if other sections come first, and PORT is the
 *     server's port
 */
record CheckForm(boolean copied, String since, String lines, String options) {
    private static final String COPIED = """
            option httpchk
            option httpchk /up
            option httpchk GET /
            option httpchk HEAD /up?full=1&a=%20b
            option httpchk GET /up HTTP/1.1
            option httpchk GET /up; mode http; balance leastconn; option forwardfor; cookie S insert | cookie ssl maxconn 9
            option httpchk GET /up; http-check expect status 200
            option httpchk GET /up; http-check expect status 200-204,404
            option httpchk GET /up; http-check expect string fine
            option httpchk GET /up; http-check expect string is\\ fine # a comment
            option httpchk GET /up; http-check expect string "is fine"
            option httpchk GET /up HTTP/1.1; http-check send hdr Host shop.example.org
            option httpchk GET /old; http-check send uri /new
            option httpchk GET /up; http-check connect
            option httpchk GET /up; http-check connect; http-check send hdr X-Check yes
            option httpchk; http-check send meth GET uri /up ver HTTP/1.1 hdr host shop.example.org hdr Connection close
            option httpchk; http-check send meth HEAD hdr Accept application/json hdr X-Note "two words"
            option httpchk; http-check comment first; http-check connect; http-check send meth GET uri /up; http-check expect status 200
            option httpchk GET /up; http-check expect status 404; BACKEND
            option httpchk GET /old; http-check expect status 404; BACKEND; option httpchk GET /new
            option httpchk; http-check send meth GET uri /old hdr X-Old yes; BACKEND; option httpchk /new
            option redis-check; BACKEND; option httpchk /up
            defaults named; option httpchk GET /named; defaults; option httpchk GET /last; BACKEND from named
            global; .if defined(NOTHING); maxconn 99; .endif; BACKEND; option httpchk /up
            option httpchk /up; default-server port 1 | port 2 port PORT
            option httpchk /up | addr 127.0.0.1
            option httpchk /up | ssl verify none
            option httpchk /up | ssl verify none sni str(shop.example.org)
            option httpchk /up | ssl verify none port PORT
            option httpchk /up | check-ssl verify none check-sni shop.example.org
            option httpchk /up; default-server ssl verify none
            option httpchk /up; default-server ssl verify none | no-ssl
            option httpchk /up; http-check connect default | ssl verify none
            option httpchk /up; http-check send hdr Host a.example.org | ssl verify none check-sni b.example.org
            option httpchk /up | send-proxy
            option httpchk /up | send-proxy-v2
            option httpchk /up | send-proxy port PORT check-send-proxy
            option httpchk /up; default-server send-proxy-v2 | no-send-proxy-v2
            """;
    private static final String LEFT_TO_HAPROXY = """
            .if !defined(NOTHING); option httpchk /up; .else; option httpchk /other; .endif
            option httpchk /up; .if defined(NOTHING); http-check expect status 404; .endif; BACKEND
            global; .if defined(NOTHING); BACKEND; option httpchk /other; server one 127.0.0.1:PORT; global; .else; BACKEND; option httpchk /up; .endif
            option httpchk /up; BACKEND; http-check expect status 200
            option httpchk POST /up
            option httpchk GET "/up${NOTHING}"
            option httpchk GET http://shop.example.org/up
            option httpchk /up; option ssl-hello-chk
            option httpchk /up; source 127.0.0.2
            option httpchk /up; http-check disable-on-404
            option httpchk /up; http-check send-state
            option httpchk /up; http-check expect ! status 503
            option httpchk /up; http-check expect rstatus ^2
            option httpchk /up; http-check expect string is\\.fine
            option httpchk /up; http-check expect status 200; http-check expect string fine
            option httpchk /up; http-check send hdr Authorization "Bearer x"
            option httpchk /up; http-check send hdr X-Server %[srv_name]
            option httpchk /up; http-check send hdr Connection upgrade
            option httpchk /up; http-check send body text
            option httpchk /up; http-check connect | ssl verify none
            option httpchk /up; http-check connect | send-proxy
            option httpchk /up; http-check connect ssl | verify none
            option httpchk /up; http-check send hdr Host shop.example.org | ssl verify none
            option httpchk /up; mode http | ssl verify none alpn h2,http/1.1
            option httpchk /up; mode http | proto h2
            option httpchk /up | ssl verify none no-check-ssl
            option httpchk /up | check-send-proxy
            option httpchk /up | send-proxy port PORT
            option httpchk /up | source 127.0.0.2
            option httpchk /up | inter "${NOTHING-9s}"
            option tcp-check; tcp-check expect string role:master
            option tcp-check; tcp-check send info\\r\\n; tcp-check expect string role:slave
            option httpchk GET /up HTTP/1.1 shop.example.org | | 3.2
            healthcheck other; type httpchk GET /other; BACKEND; option httpchk /up | healthcheck other | 3.4
            option httpchk /up; global; .if defined(NOTHING); defaults; option httpchk /other; global; .endif; BACKEND
            """;

    /** Returns the forms in their order in the file. The last one would keep all later ones from being copied. */
    static List<CheckForm> all() {
        return Stream.concat(
                        COPIED.lines().map(row -> of(true, row)),
                        LEFT_TO_HAPROXY.lines().map(row -> of(false, row)))
                .toList();
    }

    private static CheckForm of(boolean copied, String row) {
        String[] cells = (row + "||").split("\\|", -1);
        return new CheckForm(copied, cells[2].strip(), cells[0].strip(), cells[1].strip());
    }

    String sections(String backend, int port) {
        return "defaults; %s; timeout check 20s; server one 127.0.0.1:PORT check inter 800ms %s;"
                .formatted(lines.contains("BACKEND") ? lines : "BACKEND; " + lines, options)
                .replace("BACKEND", "backend " + backend)
                .replace("PORT", Integer.toString(port))
                .replace(';', '\n');
    }
}
