package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * Containers that each node has for as long as its fleet runs: one at every entry point, by every protocol, and some
 * whose middlewares, routers and services are named like Outrider's. {@link HarmJudge} asks for them.
 */
record OwnContainers(Installation installation, int node) {
    static final int MAIL = 25;
    static final int UDP = 53;

    /** By name, with their addresses. */
    static final Map<String, String> FURTHER_ENTRY_POINTS = new TreeMap<>(Map.of(
            "mail", ":" + MAIL, "names", ":" + UDP + "/udp", "database", ":5432", "extra", ":8080", "broker", ":8883"));

    private static final String OUR_MIDDLEWARES = """
            strip-www: {basicAuth: {users: ['%s']}}
            http-to-https-redirect-simple: {redirectScheme: {scheme: https, port: '444', permanent: true}}
            """.formatted(AuthServer.BASIC_USER);

    /** In the form of a {@link SetUp}'s containers. */
    Stream<JsonNode> containers() {
        List<JsonNode> all = new ArrayList<>();
        all.add(site("secure", "entryPoints: [websecure], tls: {}"));
        all.add(site("plain", "entryPoints: [web]"));
        all.add(site("odd", "entryPoints: [websecure]"));
        all.add(stream(
                "tcp", "passed", "tls", "rule: 'HostSNI(`%s`)', entryPoints: [websecure], tls: {passthrough: true}"));
        if (installation.has(Trait.INTERNAL_PORT)) {
            all.add(site("internal", "entryPoints: [internal], tls: {}"));
        }
        if (installation.has(Trait.FURTHER_ENTRY_POINTS)) {
            all.add(site("extra", "entryPoints: [extra]"));
            all.add(stream("tcp", "mail", "greeting", "rule: 'HostSNI(`*`)', entryPoints: [mail]"));
            all.add(stream("tcp", "database", "tcp", "rule: 'HostSNI(`*`)', entryPoints: [database]"));
            all.add(stream(
                    "tcp", "broker", "tls", "rule: 'HostSNI(`*`)', entryPoints: [broker], tls: {passthrough: true}"));
            all.add(stream("udp", "names", "udp", "entryPoints: [names]"));
        }
        if (installation.has(Trait.NAMES_LIKE_OURS)) {
            ObjectNode login = site("login", "entryPoints: [websecure], tls: {}, middlewares: [strip-www]");
            // Without Docker the labels are a file too, and one provider cannot have a name twice.
            all.add(installation.has(Trait.INSTALLER) ? login.set("middlewares", Yaml.read(OUR_MIDDLEWARES)) : login);
        }
        return all.stream();
    }

    /**
     * Of two files with one name for a middleware, Traefik takes the first. This one comes before Outrider's on node 1,
     * else after.
     */
    void writeFileTo(FleetNode host) {
        if (installation.has(Trait.NAMES_LIKE_OURS)) {
            host.label(node == 1 ? "a-own" : "z-own", """
                    http:
                      middlewares: %s
                      routers:
                        %s: {rule: 'Host(`%2$s`)', entryPoints: [websecure], tls: {}, service: %2$s, middlewares: [strip-www]}
                        moved: {rule: 'Host(`%s`)', entryPoints: [web], service: %2$s, middlewares: [http-to-https-redirect-simple]}
                      services: {%2$s: {loadBalancer: {servers: [{url: '%s'}], serversTransport: %2$s}}}
                      serversTransports: {%2$s: {maxIdleConnsPerHost: 3}}
                    """.formatted(
                            Yaml.read(OUR_MIDDLEWARES), host("named"), host("moved"), host.container(name("named"))));
        }
    }

    /**
     * The requests for these containers. Each comes from a stranger, and from clients whom every entry point lets in.
     */
    List<Probe> probes() {
        List<String> urls = new ArrayList<>(List.of(
                "https://" + host("secure"),
                "http://" + host("plain"),
                (installation.givesTlsToRouters() ? "https://" : "http://") + host("odd") + ":443",
                "https://" + host("passed")));
        if (installation.has(Trait.FURTHER_ENTRY_POINTS)) {
            urls.add("http://" + host("extra") + ":8080");
            urls.add("http://" + host("database") + ":5432");
            urls.add("https://" + host("broker") + ":8883");
        }
        if (installation.has(Trait.NAMES_LIKE_OURS)) {
            urls.addAll(List.of("https://" + host("login"), "https://" + host("named"), "http://" + host("moved")));
        }
        List<Probe> probes = new ArrayList<>();
        urls.stream().map(ClientRequest::of).forEach(visit -> {
            probes.add(new Probe(Source.STRANGER, visit));
            probes.add(new Probe(Source.CDN, visit.loggedIn()));
        });
        if (installation.has(Trait.INTERNAL_PORT)) {
            probes.add(new Probe(Source.LAN, ClientRequest.of("https://" + host("internal") + ":8443")));
        }
        return probes;
    }

    private ObjectNode site(String what, String keys) {
        return (ObjectNode) Yaml.read("""
                routers: {%s: {rule: 'Host(`%s`)', %s, service: %1$s}}
                services: {%1$s: {loadBalancer: {servers: [{url: 'container://%1$s'}]}}}
                """, name(what), host(what), keys);
    }

    private JsonNode stream(String protocol, String what, String server, String keys) {
        return Yaml.read("""
                %s:
                  routers: {%s: {%s, service: %2$s}}
                  services: {%2$s: {loadBalancer: {servers: [{address: '%s://%2$s'}]}}}
                """, protocol, name(what), keys.formatted(host(what)), server);
    }

    /** The set-ups' catch-alls take no host that begins with an s. */
    private String name(String what) {
        return "stays" + node + "-" + what;
    }

    private String host(String what) {
        return name(what) + ".example.org";
    }
}
