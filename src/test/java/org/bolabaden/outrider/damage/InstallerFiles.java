package org.bolabaden.outrider.damage;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Two installed nodes with what the how-to pages put on them: a site behind an auth server, copies, a written site and
 * a database.
 */
final class InstallerFiles {
    private static final String WIKI = """
            traefik.enable=true
            traefik.http.routers.wiki.rule=Host(`wiki.example.org`)
            traefik.http.routers.wiki.middlewares=wiki-login
            traefik.http.middlewares.wiki-login.forwardauth.address=http://10.99.0.12:9092/verify
            traefik.http.services.wiki.loadbalancer.server.port=8000
            """;
    private static final String SHOP = """
            traefik.enable=true
            traefik.http.routers.shop.rule=Host(`shop.example.org`)
            traefik.http.routers.shop.entrypoints=websecure
            traefik.http.routers.shop.service=shop
            traefik.http.services.shop.loadbalancer.server.port=8000
            traefik.http.services.shop.loadbalancer.server.scheme=http
            outrider.copies=pool
            """;
    private static final String DATABASE = """
            outrider.tcp=6379
            outrider.copies=one-at-a-time
            """;
    private static final String WRITTEN = """
            http:
              docs.example.org:
                check: {path: /}
                backends: ["birch:8080"]
            """;
    private static final String LOGIN =
            "listen 9092; location = /verify { if ($cookie_session) { return 200; } return 401; } location / { return 404; }";

    private InstallerFiles() {}

    static void setUp(Rig rig) {
        Fleet fleet = rig.fleet.install(new Installer());
        fleet.services(WRITTEN);
        startApplications(rig.damages, fleet.node(1), fleet.node(2));
        for (FleetNode node : fleet.nodes()) {
            Rig.instrument(node.installed().watcher().path());
        }
        fleet.start();
        for (FleetNode node : fleet.nodes()) {
            Stream.of("wiki", "shop", "docs")
                    .forEach(site -> rig.add(Client.client(fleet, node, site + ".example.org")));
            rig.add(Client.writer(rig, node, "db", new InetSocketAddress(node.privateAddress(), 6379)));
        }
        rig.requireWhole();
        fleet.nodes().forEach(node -> addParts(rig.damages, node));
    }

    private static void startApplications(Damages damages, FleetNode alder, FleetNode birch) {
        site(damages, alder, "wiki", "172.18.1.2", WIKI);
        site(damages, alder, "shop", "172.18.1.4", SHOP);
        site(damages, birch, "shop", "172.18.1.4", SHOP);
        damages.ofProgram(birch, "docs", Rig.site(birch, "docs", "8080"));
        damages.ofProgram(birch, "login", Rig.nginx(birch, "login", LOGIN));
        container(
                damages,
                birch,
                Rig.redis(birch, "db", "redis-server", "port 16379"),
                DATABASE,
                labels -> new Container("db", "172.18.1.6", labels, Map.of(6379, 16379), "", Map.of()));
    }

    private static void site(Damages damages, FleetNode node, String name, String address, String text) {
        container(
                damages,
                node,
                Rig.site(node, name, address + ":8000"),
                text,
                labels -> new Container(name, address, labels, Map.of(8000, 0), "", Map.of()));
    }

    private static void container(
            Damages damages,
            FleetNode node,
            Daemon program,
            String labels,
            Function<Map<String, String>, Container> labelled) {
        Container whole = labelled.apply(labels(labels));
        String name = whole.name();
        node.docker().run(whole);
        damages.ofText(node + ":labels of " + name, labels, text -> {
            node.docker().remove(name);
            node.docker().run(labelled.apply(labels(text)));
        });
        Runnable stop = () -> {
            program.kill();
            node.docker().stop(name);
        };
        damages.ofProgram(node, name, program, stop, () -> {
            program.start();
            node.docker().start(name);
        });
    }

    private static Map<String, String> labels(String text) {
        return text.lines()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    private static void addParts(Damages damages, FleetNode node) {
        InstalledNode installed = node.installed();
        Stream.of("traefik", "haproxy", "outrider", "docker-filter")
                .forEach(name -> damages.ofProgram(node, name, installed.program(name)));
        damages.ofFile(node, installed.registry().path(), () -> {});
        damages.ofFile(node, installed.watcher().path(), () -> Owner.restartIfNeeded(node.outrider()));
        damages.ofFile(node, installed.traefikYml().path(), () -> restartTraefik(node));
        damages.ofFile(node, installed.pathOf("haproxy", "/etc/haproxy/base.cfg"), () -> Owner.reload(node.haproxy()));
        damages.ofFile(
                node,
                installed.pathOf("docker-filter", "/etc/haproxy/haproxy.cfg"),
                installed.program("docker-filter")::restart);
        damages.ofModes(
                node,
                Stream.of(
                                "/etc/haproxy/conf.d",
                                "/etc/traefik/dynamic",
                                "/etc/bolabaden/secrets",
                                "/var/lib/outrider",
                                "/run/haproxy/admin.sock",
                                "/run/haproxy/master.sock",
                                "/run/docker-filter/docker.sock")
                        .map(path -> installed.pathOf("outrider", path)));
    }

    private static void restartTraefik(FleetNode node) {
        node.traefik().kill();
        try {
            node.traefik().start();
        } catch (YamlEngineException noYaml) {
            // The fixture reads the file first. Traefik would not start on it either.
        }
    }
}
