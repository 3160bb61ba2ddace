package org.bolabaden.outrider.damage.sites;

import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Real applications from Debian. Each is started by a script that finds its address in {@code $AT}, and listens at port
 * 8000.
 */
enum Application {
    PUSHGATEWAY("/", "/api/v1/gone", "", """
            exec prometheus-pushgateway --web.listen-address=$AT:8000 --persistence.file=
            """),
    REGISTRY("/v2/_catalog", "/v2/gone/manifests/latest", "", """
            echo "{version: 0.1, storage: {filesystem: {rootdirectory: $PWD}}, http: {addr: '$AT:8000'}}" >config.yml
            exec docker-registry serve config.yml
            """),
    /** Its broken link answers 500. */
    WEBHOOK("/hooks/ping", "/hooks/fail", "/hooks/wait", """
            cat >hooks.yaml <<END
            - {id: ping, execute-command: /bin/true}
            - {id: fail, execute-command: /bin/false, include-command-output-in-response: true}
            - {id: wait, execute-command: /bin/sleep, include-command-output-in-response: true,
               pass-arguments-to-command: [{source: string, name: '13'}]}
            END
            exec webhook -ip $AT -port 8000 -hooks hooks.yaml
            """),
    /** Its front page redirects. */
    FOSSIL("/timeline", "/gone", "", """
            [ -f code.fossil ] || fossil init --admin-user admin code.fossil
            exec fossil server --nojail --https --port $AT:8000 code.fossil
            """),
    /** Its front page redirects. */
    RADICALE("/.web/", "/.web/gone.js", "", """
            exec radicale --config '' --hosts $AT:8000 --storage-filesystem-folder $PWD/calendars
            """),
    HTTPBIN("/get", "/status/500,502,503", "/delay/10", """
            exec python3 -m flask --app httpbin:app run --host $AT --port 8000
            """),
    /** Its front page answers 404, and its long poll lasts until the client gives up. */
    ETCD("/version", "/v2/keys/gone", "/v2/keys/news?wait=true", """
            exec etcd --enable-v2 --heartbeat-interval 400 --election-timeout 2000 --listen-peer-urls http://$AT:2380 \
                --listen-client-urls http://$AT:8000 --advertise-client-urls http://$AT:8000
            """),
    /** Python's own server takes only POST, so its front page answers 501. */
    XMLRPC("/RPC2", "/favicon.ico", "", """
            exec python3 -c "from xmlrpc.server import *; SimpleXMLRPCServer(('$AT', 8000)).serve_forever()"
            """);

    final String brokenLink;
    /** Empty if it has none. */
    final String longPoll;

    final String script;
    private final String page;

    Application(String page, String brokenLink, String longPoll, String script) {
        this.page = page;
        this.brokenLink = brokenLink;
        this.longPoll = longPoll;
        this.script = script;
    }

    ClientRequest pageAt(String name) {
        return ClientRequest.of("https://" + name + ".example.org" + page).by(this == XMLRPC ? "POST" : "GET");
    }

    boolean hasFrontPage() {
        return this != ETCD && this != XMLRPC;
    }
}
