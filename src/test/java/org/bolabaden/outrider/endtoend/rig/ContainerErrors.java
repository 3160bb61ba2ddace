package org.bolabaden.outrider.endtoend.rig;

import java.net.InetSocketAddress;
import java.util.List;

/** Errors by which Traefik does not get to a container's application. */
public final class ContainerErrors {
    private static final String SERVER = "traefik.http.services.%1$s.loadbalancer.server.";
    private static final int PUBLISHED = 8444;
    private static final int OWN_PORT = 3000;

    /** An address of a network to which the nodes have no route. */
    private static final String UNREACHABLE = "172.31.0.2";

    public static final UserError PUBLISHED_PORT = UserError.of(
                    "published-port",
                    "linuxserver/docker-heimdall/issues/124",
                    owner -> owner.deploy(container -> container.publishedAt(PUBLISHED), SERVER + "port=" + PUBLISHED))
            .namedBy("published-port.example.org", ":" + PUBLISHED + ", where no program listens");

    private ContainerErrors() {}

    public static List<UserError> all() {
        return List.of(
                PUBLISHED_PORT,
                UserError.of("loopback", "dreamsofcode-io/guestbook/issues/1", owner -> {
                            listen(owner, "127.0.0.1");
                            owner.deploy(container -> container.exposing(OWN_PORT));
                        })
                        .namedBy("loopback.example.org", "where no program listens", "listens at 127.0.0.1")
                        .fixedBy(Remedy.described(
                                "let it listen at ([0-9.]+[0-9])", (owner, found) -> listen(owner, found.group(1)))),
                UserError.of(
                                "wrong-scheme",
                                "linuxserver/docker-heimdall/issues/124",
                                owner -> owner.deploy(SERVER + "port=" + EchoApplication.PORT, SERVER + "scheme=https"))
                        .namedBy("wrong-scheme.example.org", "speaks HTTPS to")
                        .fixedBy(Remedy.described(
                                "plain HTTP, remove the label (\\S+scheme)",
                                (owner, found) -> owner.relabel(labels -> labels.remove(found.group(1))))),
                UserError.of(
                                "failing-check",
                                "calibrain/shelfmark/issues/191",
                                owner -> owner.deploy(container -> container.withHealth("unhealthy")))
                        .namedBy("failing-check.example.org", "Docker calls failing-check unhealthy")
                        .fixedBy(Remedy.described(
                                "Fix the application or its health check",
                                (owner, _) -> owner.change(container -> container.withHealth("healthy")))),
                UserError.of(
                                "wrong-network",
                                "traefik/traefik/issues/5040",
                                owner -> owner.deploy(
                                        container -> container.alsoIn("database", UNREACHABLE),
                                        "traefik.docker.network=database"))
                        .namedBy("wrong-network.example.org", UNREACHABLE, "does not answer")
                        .fixedBy(Remedy.described(
                                "name that network in the label (traefik.docker.network)",
                                (owner, found) -> owner.relabel(labels -> labels.put(found.group(1), "bridge")))));
    }

    /** Starts the application anew at that address. */
    private static void listen(ErringOwner owner, String address) {
        owner.restartApplication(new InetSocketAddress(address, OWN_PORT));
    }
}
