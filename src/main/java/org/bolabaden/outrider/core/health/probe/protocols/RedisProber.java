package org.bolabaden.outrider.core.health.probe.protocols;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.bolabaden.outrider.support.redis.Reply;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.jspecify.annotations.Nullable;

/**
 * Checks a Redis server. It sends {@code PING} and, as configured, {@code AUTH}, {@code ROLE} and {@code INFO
 * replication} in one write.
 */
public final class RedisProber implements Prober {
    /** The failure of a Redis server that gives a wrong response; the detail says what is wrong. */
    private static final Kind REDIS = new Kind("redis");

    /**
     * The error code with which a server without a password refuses AUTH. A wrong password gives WRONGPASS, or this
     * same code before Redis 6.0.
     */
    private static final String NO_PASSWORD = "err";
    /** The largest reply that is accepted; {@code INFO replication} has a line for each replica. */
    public static final int MAX_RESPONSE = 64 * 1024;

    private final Source source;
    private final RedisReplyReader replies = new RedisReplyReader(MAX_RESPONSE);
    private final Queue<SentCommand> pending = new ArrayDeque<>();
    private Optional<String> refusedLogin = Optional.empty();

    private RedisProber(Source source) {
        this.source = source;
    }

    /** The commands of a Redis check, queued to match each response to its command. */
    private enum SentCommand {
        AUTH,
        PING,
        ROLE,
        INFO
    }

    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        return source.introduction(now, pending);
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        try {
            replies.feed(bytes);
            for (Optional<Reply> reply = replies.next(); reply.isPresent(); reply = replies.next()) {
                SentCommand command = pending.poll();
                if (command == null) {
                    return new NextProberAction.Failed(Kind.PROTOCOL);
                }
                Optional<String> wrong = judge(command, reply.get());
                if (wrong.isPresent()) {
                    return new NextProberAction.Failed(
                            isPrimaryInReadPool(wrong.get()) ? Kind.ABSENT : REDIS, wrong.get());
                }
                if (pending.isEmpty()) {
                    return NextProberAction.PASSED;
                }
            }
            return NextProberAction.LISTEN;
        } catch (RedisProtocolException e) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
    }

    private boolean isPrimaryInReadPool(String wrong) {
        return wrong.equals(FailureReason.PRIMARY_IN_READ_POOL.detail())
                && source.check.role().equals(Optional.of(HealthCheckDefinition.Redis.Role.READ_POOL));
    }

    /** What is wrong with the response; empty: nothing. */
    private Optional<String> judge(SentCommand command, Reply reply) {
        if (reply instanceof Reply.Refusal refusal) {
            if (command == SentCommand.AUTH && refusal.code().equals(NO_PASSWORD)) {
                // A Redis without a password refuses AUTH but answers other commands. So the check fails only if a
                // later command is refused too.
                refusedLogin = Optional.of(refusal.code());
                return Optional.empty();
            }
            source.refused(refusedLogin.isPresent() ? SentCommand.AUTH : command);
            return refusedLogin.or(() -> Optional.of(refusal.code()));
        }
        return switch (command) {
            case AUTH -> Optional.empty();
            case PING ->
                reply instanceof Reply.Text text && text.value().equals("PONG")
                        ? Optional.empty()
                        : Optional.of("no_pong");
            case ROLE -> role(reply);
            case INFO -> lag(reply);
        };
    }

    /** Judges the response to ROLE: {@code master, offset, [replicas]} or {@code slave, host, port, state, offset}. */
    private Optional<String> role(Reply reply) {
        List<String> words = reply instanceof Reply.Several ? reply.words() : List.of();
        String role = words.isEmpty() ? "" : words.getFirst();
        String expected =
                source.check.role().orElseThrow() == HealthCheckDefinition.Redis.Role.PRIMARY ? "master" : "slave";
        if (!role.equals(expected)) {
            return Optional.of(
                    switch (role) {
                        case "master" -> "is_primary";
                        case "slave" -> "is_replica";
                        case "sentinel" -> "is_sentinel";
                        default -> "no_role";
                    });
        }
        boolean linked = words.size() < 4 || words.get(3).equals("connected");
        return linked ? Optional.empty() : Optional.of("link_down");
    }

    private Optional<String> lag(Reply reply) {
        String info = reply instanceof Reply.Text text ? text.value() : "";
        if (info.contains("role:master")) {
            return Optional.empty();
        }
        Matcher seconds = Source.HEARD.matcher(info);
        if (!info.contains("master_link_status:up") || !seconds.find()) {
            return Optional.of("link_down");
        }
        Duration lag = Duration.ofSeconds(Long.parseLong(seconds.group(1)));
        return lag.compareTo(source.check.maxLag().orElseThrow()) > 0 ? Optional.of("lag") : Optional.empty();
    }

    /**
     * The commands of a backend's Redis check. The password is read off the loop, and again after {@link #MEMORY} or a
     * refused login.
     */
    public static final class Source implements Prober.Source {
        private static final Duration MEMORY = Duration.ofSeconds(10);
        private static final int MAX_PASSWORD = 4096;
        private static final Pattern HEARD = Pattern.compile("master_last_io_seconds_ago:([0-9]{1,9})");

        private final HealthCheckDefinition.Redis check;
        private final List<SentCommand> sentCommands;
        private volatile @Nullable Introduction prepared;

        /** The encoded commands of a check, and when their password was read. */
        private record Introduction(Instant at, NextProberAction words) {}

        public Source(HealthCheckDefinition.Redis check) {
            this.check = check;
            List<SentCommand> all = new ArrayList<>();
            check.login().ifPresent(login -> all.add(SentCommand.AUTH));
            all.add(SentCommand.PING);
            check.role().ifPresent(role -> all.add(SentCommand.ROLE));
            check.maxLag().ifPresent(lag -> all.add(SentCommand.INFO));
            this.sentCommands = List.copyOf(all);
            if (check.login().isEmpty()) {
                prepared = new Introduction(Instant.MAX, commands(Optional.empty()));
            }
        }

        @Override
        public Prober begin() {
            return new RedisProber(this);
        }

        private NextProberAction introduction(Instant now, Queue<SentCommand> pending) {
            Introduction known = prepared;
            if (known == null || now.minus(MEMORY).isAfter(known.at())) {
                return new NextProberAction.Prepare(() -> prepared = new Introduction(now, withPassword()));
            }
            pending.addAll(sentCommands);
            return known.words();
        }

        private void refused(SentCommand command) {
            if (command == SentCommand.AUTH) {
                prepared = null;
            }
        }

        private NextProberAction withPassword() {
            Path file = check.login().orElseThrow().passwordFile();
            try {
                return commands(Optional.of(SecretFile.line(file, MAX_PASSWORD)));
            } catch (IOException e) {
                // The error becomes the check's failure reason, and so is reported like any failed check.
                return unreadable();
            }
        }

        private static NextProberAction unreadable() {
            return new NextProberAction.Failed(REDIS, "password_unreadable");
        }

        private NextProberAction commands(Optional<String> password) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (SentCommand sent : sentCommands) {
                switch (sent) {
                    case AUTH -> {
                        List<String> command = new ArrayList<>(List.of("AUTH"));
                        check.login().orElseThrow().user().ifPresent(command::add);
                        command.add(password.orElseThrow());
                        command(all, command);
                    }
                    case PING -> command(all, List.of("PING"));
                    case ROLE -> command(all, List.of("ROLE"));
                    case INFO -> command(all, List.of("INFO", "replication"));
                }
            }
            return new NextProberAction.Say(all.toByteArray());
        }

        private static void command(ByteArrayOutputStream out, List<String> words) {
            out.writeBytes(("*" + words.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
            for (String word : words) {
                byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
                out.writeBytes(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
                out.writeBytes(bytes);
                out.writeBytes(new byte[] {'\r', '\n'});
            }
        }
    }
}
