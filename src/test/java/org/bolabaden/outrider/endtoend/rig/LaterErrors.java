package org.bolabaden.outrider.endtoend.rig;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The errors that were drawn when the code was done. They tell how well it does with those that it was not written for.
 */
public final class LaterErrors {
    private static final String BALANCER = "traefik.http.services.%1$s.loadbalancer.";
    private static final String SHARED = "traefik.http.services.app.loadbalancer.";
    private static final String SENTINEL_PORT = " INPUT -p tcp --dport " + UserErrorFleet.SENTINEL + " ! -i lo -j DROP";
    private static final int OWN_PORT = 8090;

    private LaterErrors() {}

    public static List<UserError> all() {
        return List.of(
                UserError.of(
                                "full-quorum",
                                "redis/redis/issues/4723",
                                owner -> owner.fleet()
                                        .nodes()
                                        .forEach(node -> SentinelErrors.set(
                                                owner,
                                                node,
                                                UserErrorFleet.SENTINEL,
                                                "SENTINEL SET redis-main quorum ",
                                                "3",
                                                "2")))
                        .namedBy("quorum is 3"),
                UserError.of("sentinel-port", "redis/redis/issues/1717", owner -> {
                            Commands.iptables(owner.fleet(), owner.node(), "-I" + SENTINEL_PORT);
                            owner.afterwards(() -> Commands.iptables(owner.fleet(), owner.node(), "-F INPUT"));
                        })
                        .namedBy("10.99.0.12:26379")
                        .fixedBy(Remedy.described(
                                "Open 10.99.0.12:26379|firewall",
                                (owner, _) -> Commands.iptables(owner.fleet(), owner.node(), "-D" + SENTINEL_PORT))),
                UserError.of("replica-behind-nat", "redis/redis/issues/2335", owner -> {
                            FleetNode replica = owner.whole().replicas().getFirst();
                            SentinelErrors.set(
                                    owner,
                                    replica,
                                    UserErrorFleet.REDIS,
                                    "CONFIG SET replica-announce-port ",
                                    "6309",
                                    "6380");
                            owner.send(replica.privateAddress(), UserErrorFleet.REDIS, "CLIENT KILL TYPE master");
                        })
                        .namedBy("announces", ":6309"),
                UserError.of("shared-service", "traefik/traefik/issues/5231", owner -> {
                            owner.alsoServe("neighbour");
                            owner.deploy(SHARED + "server.port=" + EchoApplication.PORT);
                            owner.run(owner.container(
                                    "neighbour",
                                    "traefik.enable=true",
                                    "traefik.http.routers.neighbour.rule=Host(`neighbour.example.org`)",
                                    SHARED + "server.port=" + EchoApplication.PORT,
                                    SHARED + "passhostheader=false"));
                        })
                        .namedBy("app@docker", "neighbour", "shared-service")
                        .fixedBy(Remedy.described(
                                "another name",
                                (owner, _) -> owner.turnTo("neighbour").renameLabels(".app.", ".neighbour."))),
                UserError.of("health-path", "fosrl/pangolin/issues/2976", owner -> {
                            WebServer server = owner.node()
                                    .serve(
                                            OWN_PORT,
                                            (request, _) -> HttpMessage.answer(
                                                    request.path().equals("/health") ? 404 : 200, Map.of(), ""));
                            owner.afterwards(server::close);
                            owner.deploy(
                                    container -> container.exposing(OWN_PORT),
                                    BALANCER + "healthcheck.path=/health",
                                    BALANCER + "healthcheck.interval=2s");
                        })
                        .namedBy("health-path.example.org", "health check")
                        .fixedBy(Remedy.described(
                                "the label (\\S+healthcheck.path)",
                                (owner, found) -> owner.relabel(labels -> labels.put(found.group(1), "/")))),
                inFile(
                        "service-list",
                        "traefik/traefik/issues/9260",
                        text -> text.replaceFirst("service: (.*)", "service: [$1]"),
                        "does not exist"),
                UserError.of("two-emails", "smrealms/smr/pull/2154", owner -> {
                            DnsErrors.editWatchers(
                                    owner,
                                    watcher -> watcher.add("certificates: {email: 'ann@example.org,bob@example.org'}"));
                            owner.deploy();
                        })
                        .namedBy("certificates.email")
                        .fixedBy(Remedy.described(
                                "(?i)correct",
                                (owner, _) -> DnsErrors.editWatchers(
                                        owner, watcher -> watcher.add("certificates: {email: ann@example.org}")))),
                inFile(
                        "indentation",
                        "traefik/traefik/issues/12670",
                        text -> text + "       passHostHeader: true\n",
                        "indentation.yaml"),
                inFile(
                        "empty-section",
                        "chr0nzz/traefik-manager/issues/11",
                        text -> text + "  middlewares: {}\n",
                        "empty-section.yaml"),
                // Compose gives the labels under deploy: to no container.
                UserError.of("under-deploy", "eduardorfreitas93/traefik-nginx-phpfpm/pull/1", owner -> {
                            owner.publish("under-deploy");
                            owner.run(owner.container("under-deploy"));
                        })
                        .unseenUntil(owner -> owner.deployUnpublished(UnaryOperator.identity())));
    }

    /** An error in a file of Traefik's dynamic directory, which has one router and its service. */
    private static UserError inFile(String name, String thread, UnaryOperator<String> spoil, String word) {
        return UserError.of(name, thread, owner -> {
                    owner.alsoServe(name);
                    owner.node().label(name, spoil.apply(rightFile(owner, name)));
                    // A router that leaves a file stays down until it is forgotten, so the right file stays.
                    owner.afterwards(() -> owner.node().label(name, rightFile(owner, name)));
                })
                .namedBy(name, word)
                .fixedBy(Remedy.described(
                        "(?i)correct|fix|set ", (owner, _) -> owner.node().label(name, rightFile(owner, name))));
    }

    private static String rightFile(ErringOwner owner, String name) {
        return """
                http:
                  routers:
                    %1$s:
                      rule: Host(`%2$s`)
                      service: %1$s
                  services:
                    %1$s:
                      loadBalancer:
                        servers:
                          - url: %3$s
                """.formatted(name, owner.host(), owner.node().container(name));
    }
}
