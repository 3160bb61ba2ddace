package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.health.sentinel.replies.AttachedReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisInfoReply;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.core.health.sentinel.replies.WriteRefusalConditions;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.Reply;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Asks an offered primary for its {@link PrimaryInfo} on one connection: at once, and then at intervals. A restart
 * ends the connection, so the first responses of the next one show it. To be used on its event loop alone.
 */
final class PrimaryInfoPoller {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(500);
    private static final Duration SETTINGS_EVERY = Duration.ofMinutes(1);
    // INFO is asked this often, so that a recent count of keys is at hand to detect data loss after a restart.
    private static final Duration INFO_EVERY = Duration.ofMillis(1_900);

    private final RedisConnection connection;
    private final Consumer<UnaryOperator<PrimaryInfo>> listener;
    private Deadline settingsDue = Deadline.now();
    private Deadline infoDue = settingsDue;

    PrimaryInfoPoller(RedisConnection connection, Consumer<UnaryOperator<PrimaryInfo>> listener) {
        this.connection = connection;
        this.listener = listener;
    }

    /** Sends the requests that are due. */
    void poll() {
        if (settingsDue.hasPassed()) {
            settingsDue = Deadline.after(SETTINGS_EVERY);
            askForSettings();
        }
        if (infoDue.hasPassed()) {
            infoDue = Deadline.after(INFO_EVERY);
            connection
                    .ask(RESPONSE_TIMEOUT, "INFO")
                    .onSuccess(reply -> RedisInfoReply.parse(reply.text())
                            .ifPresent(info -> listener.accept(before -> before.withInfo(info)
                                    .withReplicas(AttachedReplicas.parse(reply.text()))
                                    .withLimits(WriteRefusalConditions.parse(reply.text())))))
                    // After a refusal INFO is asked less often, because Redis logs each refusal of its ACL.
                    .onFailure(refused -> infoDue = settingsDue);
        }
    }

    private void askForSettings() {
        connection
                .ask(RESPONSE_TIMEOUT, "CONFIG", "GET", "min-replicas-*")
                .map(reply -> ReplyParser.minReplicas(reply.words()))
                .onSuccess(setting -> {
                    // Sessions are held by this number, and INFO shows only whether it is 0.
                    if (setting.filter(known -> known.toWrite() > 1).isPresent()) {
                        settingsDue = Deadline.after(INFO_EVERY);
                    }
                    listener.accept(before -> before.withMinReplicas(setting));
                });
        connection
                .ask(RESPONSE_TIMEOUT, "CONFIG", "GET", "save")
                .onSuccess(reply -> listener.accept(before -> before.withSnapshots(snapshots(reply))));
    }

    private static Optional<Boolean> snapshots(Reply reply) {
        return Optional.ofNullable(ReplyParser.pairs(reply.words()).get("save")).map(rules -> !rules.isBlank());
    }
}
