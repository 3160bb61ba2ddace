package org.bolabaden.outrider.endtoend.rig;

import java.util.List;
import java.util.function.UnaryOperator;

/** Errors in the settings of Redis and Sentinel, which show by themselves only when the primary fails. */
public final class SentinelErrors {
    private static final String ID = "(?m)^sentinel myid .*\\n";

    private SentinelErrors() {}

    public static List<UserError> all() {
        return List.of(
                UserError.of("masterauth", "redis/redis/issues/9009", owner -> {
                            FleetNode replica = owner.whole().replicas().getFirst();
                            set(owner, replica, UserErrorFleet.REDIS, "CONFIG SET masterauth ", "", "PASSWORD");
                            owner.send(replica.privateAddress(), UserErrorFleet.REDIS, "CLIENT KILL TYPE master");
                        })
                        .namedBy("has no link to its primary", "masterauth is wrong or missing"),
                UserError.of(
                                "priority",
                                "redis/redis/issues/1893",
                                owner -> owner.fleet()
                                        .nodes()
                                        .forEach(node -> set(
                                                owner,
                                                node,
                                                UserErrorFleet.REDIS,
                                                "CONFIG SET replica-priority ",
                                                "0",
                                                "100")))
                        .namedBy("no replica of redis-main may be promoted", "replica-priority is 0"),
                UserError.of(
                                "auth-pass",
                                "redis/redis/issues/4318",
                                owner -> set(
                                        owner,
                                        owner.node(),
                                        UserErrorFleet.SENTINEL,
                                        "SENTINEL SET redis-main auth-pass ",
                                        "",
                                        "PASSWORD"))
                        .namedBy("10.99.0.12:26379 reports the healthy primary as down", "auth-pass"),
                UserError.of(
                                "announce-ip",
                                "redis/redis/pull/1908",
                                owner -> set(
                                        owner,
                                        owner.node(),
                                        UserErrorFleet.SENTINEL,
                                        "SENTINEL CONFIG SET announce-ip ",
                                        "172.17.0.2",
                                        owner.node().privateAddress()))
                        .namedBy("10.99.0.12:26379 announces 172.17.0.2:26379"),
                UserError.of("copied-id", "redis/redis/issues/5742", SentinelErrors::copyId)
                        .namedBy("10.99.0.11:26379, 10.99.0.12:26379 have the same id")
                        .fixedBy(Remedy.described(
                                "Stop the Sentinel at ([0-9.]+):26379, delete the line '([^']+)'",
                                (owner, found) -> restart(
                                        at(owner, found.group(1)),
                                        text -> text.replaceAll("(?m)^" + found.group(2) + " .*\\n", "")))));
    }

    static void set(ErringOwner owner, FleetNode node, int port, String command, String wrong, String right) {
        owner.send(node.privateAddress(), port, command + wrong);
        owner.afterwards(() -> owner.send(node.privateAddress(), port, command + right));
    }

    private static void copyId(ErringOwner owner) {
        String id =
                owner.whole().redis(owner.fleet().node(1).privateAddress(), UserErrorFleet.SENTINEL, "SENTINEL MYID");
        // The first Sentinel's file does not list that Sentinel among the others.
        restart(
                owner.node(),
                text -> text.replaceAll(ID, "sentinel myid " + id.strip() + "\n")
                        .replaceAll("(?m)^sentinel known-sentinel .*\\n", ""));
    }

    private static FleetNode at(ErringOwner owner, String address) {
        return owner.fleet().nodes().stream()
                .filter(node -> node.privateAddress().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private static void restart(FleetNode node, UnaryOperator<String> edit) {
        Daemon sentinel = node.installed().program("sentinel");
        sentinel.stop();
        new YamlFile(node.installed().pathOf("sentinel", "/data/sentinel.conf")).edit(edit);
        sentinel.start();
    }
}
