package org.bolabaden.outrider.core.health.sentinel.risks;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.AccessDenial;

/**
 * Finds the passwords and rights that Outrider lacks to follow a failover. Servers are mostly set up alike, so all that
 * deny access in the same way are one risk. Pure.
 */
record AccessRisks(FailoverReadiness readiness) {
    private static final String SENTINEL_RIGHTS = "allchannels +ping +psubscribe +info +sentinel|master"
            + " +sentinel|get-master-addr-by-name +sentinel|sentinels +sentinel|myid";

    /** The servers that deny access in one way, with the words of the first. */
    private record Denied(List<Endpoint> servers, String why) {
        String of(String one, String several) {
            return (servers.size() == 1 ? one : several) + " at " + FailoverRisk.list(servers);
        }

        String redis() {
            return of("the Redis", "the Redis servers");
        }

        String sentinels() {
            return of("the Sentinel", "the Sentinels");
        }
    }

    Stream<FailoverRisk> all() {
        Stream<RedisConnectionStatus> sentinels = readiness.sentinels().stream()
                .filter(sentinel -> readiness.tracked().sentinels().contains(sentinel.address()));
        List<FailoverRisk> ofRedis = grouped(readiness.servers().stream().filter(this::isOursToMend), this::ofRedis)
                .toList();
        return Stream.of(ofRedis.stream(), withoutPause().stream(), grouped(sentinels, this::ofSentinels))
                .flatMap(risks -> risks);
    }

    /**
     * Only the primary must let its writes be paused. A replica that refuses the password which the primary accepts is
     * one of the {@link ReplicaRisks}.
     */
    private boolean isOursToMend(RedisConnectionStatus server) {
        return !lacksPauseRight(server) && !readiness.hasOtherPasswordThanPrimary(server);
    }

    private static boolean lacksPauseRight(RedisConnectionStatus server) {
        return server.up() && server.isDenied(AccessDenial.MISSING_RIGHT);
    }

    private static Stream<FailoverRisk> grouped(
            Stream<RedisConnectionStatus> connections, BiFunction<AccessDenial, Denied, FailoverRisk> risk) {
        Map<AccessDenial, Denied> groups = new EnumMap<>(AccessDenial.class);
        connections.forEach(connection -> connection
                .denial()
                .ifPresent(denial -> groups.computeIfAbsent(
                                denial,
                                _ -> new Denied(
                                        new ArrayList<>(), connection.refusal().orElse("")))
                        .servers()
                        .add(connection.address())));
        return groups.entrySet().stream().map(group -> risk.apply(group.getKey(), group.getValue()));
    }

    private FailoverRisk ofRedis(AccessDenial denial, Denied denied) {
        String why = "Outrider follows no failover to a server that does not tell it its role; " + denied.why();
        return switch (denial) {
            case NO_PASSWORD ->
                new FailoverRisk(
                        "redis password", "Outrider has no password for " + denied.redis(), why, add("password-file"));
            case WRONG_PASSWORD ->
                new FailoverRisk(
                        "redis wrong password",
                        "Outrider has the wrong password for " + denied.redis(),
                        why,
                        "Write Redis' password into the file that 'password-file' names " + place()
                                + ". With ACLs, check 'user' there too.");
            case UNREADABLE_PASSWORD -> unreadable(denied);
            case MISSING_RIGHT ->
                new FailoverRisk(
                        "redis rights",
                        "Outrider may not send ROLE to " + denied.redis(),
                        why,
                        grant("+ping +role", "each Redis"));
        };
    }

    private Optional<FailoverRisk> withoutPause() {
        return readiness
                .primaryStatus()
                .filter(AccessRisks::lacksPauseRight)
                .map(primary -> new FailoverRisk(
                        "pause",
                        "Outrider may not pause the writes of the Redis at " + primary.address(),
                        "when a failover begins it can only cut the sessions in HAProxy, and the primary goes on taking"
                                + " writes that are lost; " + primary.refusal().orElse(""),
                        grant("+client|pause +client|unpause +client|kill +replicaof +config|rewrite", "each Redis")));
    }

    private FailoverRisk ofSentinels(AccessDenial denial, Denied denied) {
        String why = "Outrider follows a failover only if a majority of the Sentinels tells it; " + denied.why();
        return switch (denial) {
            case NO_PASSWORD ->
                new FailoverRisk(
                        "sentinel password",
                        "Outrider has no password for " + denied.sentinels(),
                        why,
                        add("sentinel-password-file") + " If Redis has the same password, 'password-file' is enough.");
            case WRONG_PASSWORD ->
                new FailoverRisk(
                        "sentinel wrong password",
                        "Outrider has the wrong password for " + denied.sentinels(),
                        why,
                        "Give all Sentinels one password, and name its file in 'sentinel-password-file' " + place()
                                + ". Without that key they get the password of 'password-file'.");
            case UNREADABLE_PASSWORD -> unreadable(denied);
            case MISSING_RIGHT ->
                new FailoverRisk(
                        "sentinel rights",
                        "Outrider lacks a right at " + denied.sentinels(),
                        "so it learns of a failover late or never, and writes are lost meanwhile; " + denied.why(),
                        grant(SENTINEL_RIGHTS, "each Sentinel"));
        };
    }

    /** Redis and the Sentinels mostly share the file, so both have one subject, which makes one cause. */
    private FailoverRisk unreadable(Denied denied) {
        return new FailoverRisk(
                "password file",
                "Outrider cannot read a password file of " + readiness.tracked().service(),
                denied.why(),
                "Mend that file, or correct 'password-file' or 'sentinel-password-file' " + place() + ".");
    }

    private String add(String key) {
        return "Write the password into a file that Outrider can read, and add '" + key + ": FILE' " + place() + ".";
    }

    private String place() {
        return "under tcp." + readiness.tracked().service() + ".sentinel in services.yaml";
    }

    private static String grant(String rights, String where) {
        return "Send 'ACL SETUSER USER " + rights + "' to " + where
                + ", with Outrider's user, and save the ACL. Do not rename these commands.";
    }
}
