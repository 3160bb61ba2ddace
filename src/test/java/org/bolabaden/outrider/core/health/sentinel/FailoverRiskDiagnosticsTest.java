package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real servers and Sentinels with wrong settings, while their primary is healthy. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class FailoverRiskDiagnosticsTest {
    private static final String PASSWORD = "quince-17";

    @TempDir
    Path directory;

    @Test
    void wrongSettingsOfReplicasAndSentinelsAreCausesUntilTheyAreMended() throws Exception {
        RedisSecurity security = RedisSecurity.redisPassword(PASSWORD);
        Optional<LoginCredentials> login = Optional.of(
                new LoginCredentials(Optional.empty(), Files.writeString(directory.resolve("password"), PASSWORD)));
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start();
                FollowingStage following = FollowingStage.of(
                        directory,
                        FollowingStage.watch(
                                fleet,
                                fleet.redis(),
                                fleet.sentinels(),
                                login,
                                Optional.empty(),
                                HealthCheckTlsSettings.OFF))) {
            following.awaitOffered(fleet.primary());
            RedisProcess unlinked = fleet.redis().get(1);
            RedisProcess unpromotable = fleet.redis().get(2);
            SentinelProcess misannounced = fleet.sentinels().get(1);
            SentinelProcess demanding = fleet.sentinels().get(2);
            int unused = FreePorts.next();

            unlinked.ask("CONFIG", "SET", "masterauth", "an-old-one");
            unlinked.ask("CLIENT", "KILL", "TYPE", "master");
            unpromotable.ask("CONFIG", "SET", "replica-priority", "0");
            misannounced.ask("SENTINEL", "CONFIG", "SET", "announce-port", Integer.toString(unused));
            demanding.ask("SENTINEL", "SET", fleet.master(), "quorum", "4");

            awaitCauses(
                    following,
                    misannounced.endpoint() + " announces 127.0.0.1:" + unused,
                    "its quorum is 4",
                    "'CONFIG SET masterauth PASSWORD' and 'CONFIG REWRITE' to " + unlinked.endpoint(),
                    "replica-priority is 0 at " + unpromotable.endpoint());

            unlinked.ask("CONFIG", "SET", "masterauth", PASSWORD);
            misannounced.ask("SENTINEL", "CONFIG", "SET", "announce-port", Integer.toString(misannounced.port()));
            demanding.ask("SENTINEL", "SET", fleet.master(), "quorum", "2");

            awaitCauses(following);
        }
    }

    @Test
    void replicasThatHangOrThatOnlyTheSentinelsCallDownAreCauses() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            following.awaitOffered(fleet.primary());
            RedisProcess replica = fleet.redis().get(1);

            replica.ask("ACL", "SETUSER", "default", "-ping");
            awaitCauses(following, "Sentinels report the replica at " + replica.endpoint() + " as down");
            replica.ask("ACL", "SETUSER", "default", "+ping");
            replica.freeze();
            awaitCauses(following, replica.endpoint() + " is down: these Sentinels report it as down:");

            replica.thaw();
            awaitCauses(following);
        }
    }

    @Test
    @Tag("long")
    void missingRightsAreCausesUntilTheyAreGrantedAndNothingIsPaused() throws Exception {
        RedisSecurity security = RedisSecurity.users(PASSWORD, PASSWORD);
        Optional<LoginCredentials> login = Optional.of(new LoginCredentials(
                Optional.of("outrider"), Files.writeString(directory.resolve("password"), PASSWORD)));
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start()) {
            SentinelProcess deaf = fleet.sentinels().get(1);
            SentinelProcess secretive = fleet.sentinels().get(2);
            fleet.primary().ask("ACL", "SETUSER", "outrider", "-client|pause");
            deaf.ask("ACL", "SETUSER", "outrider", "resetchannels");
            secretive.ask("ACL", "SETUSER", "outrider", "-sentinel|sentinels");
            try (FollowingStage following = FollowingStage.of(
                    directory,
                    FollowingStage.watch(
                            fleet, fleet.redis(), fleet.sentinels(), login, login, HealthCheckTlsSettings.OFF))) {
                awaitCauses(
                        following,
                        "may not pause the writes of the Redis at "
                                + fleet.primary().endpoint(),
                        "lacks a right");
                assertThat(following.stage().causes(Instant.now()).getLast().title())
                        .contains(deaf.endpoint(), secretive.endpoint());

                fleet.primary().ask("ACL", "SETUSER", "outrider", "+client|pause");
                deaf.ask("ACL", "SETUSER", "outrider", "allchannels");
                secretive.ask("ACL", "SETUSER", "outrider", "+sentinel|sentinels");

                await().atMost(Duration.ofSeconds(75))
                        .until(() -> following.stage().causes(Instant.now()).isEmpty());
                assertThat(fleet.primary().info("commandstats").get("cmdstat_client|pause"))
                        .matches("calls=(\\d+),.*,failed_calls=\\1");
                assertThat(following.told("sentinel_lost")).isEmpty();
            }
        }
    }

    @Test
    void aReplicaThatCannotStoreItsCopyIsACause() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory)
                        .redis("repl-diskless-sync-delay 1")
                        .start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            following.awaitOffered(fleet.primary());
            RedisProcess replica = fleet.redis().get(1);
            Path dump = replica.directory().resolve("dump.rdb");
            Files.deleteIfExists(dump);
            Files.createDirectory(dump);

            replica.ask("REPLICAOF", "NO", "ONE");
            replica.ask(
                    "REPLICAOF", "127.0.0.1", Integer.toString(fleet.primary().port()));
            awaitCauses(following, "keeps starting full resynchronisations");

            Files.delete(dump);
            awaitCauses(following);
        }
    }

    private static void awaitCauses(FollowingStage following, String... words) {
        await().atMost(FollowingStage.TIMEOUT).untilAsserted(() -> {
            List<String> causes = following.stage().causes(Instant.now()).stream()
                    .map(cause -> cause.title() + ": " + cause.why() + ". " + cause.next())
                    .toList();
            assertThat(causes)
                    .hasSize(words.length)
                    .zipSatisfy(
                            List.of(words), (cause, word) -> assertThat(cause).contains(word));
        });
    }
}
