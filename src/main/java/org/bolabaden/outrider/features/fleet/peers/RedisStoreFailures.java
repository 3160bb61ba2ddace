package org.bolabaden.outrider.features.fleet.peers;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;

/** Interprets the errors of a Redis that serves as the peers' store. Pure. */
final class RedisStoreFailures {
    static final String TLS_REMEDY =
            "check that Redis is running, and that ca_file, certificate and key in" + " peers.redis are valid";

    private static final Pattern MOVED = Pattern.compile("MOVED [0-9]+ \\[?([^\\s\\]]*)]?:([0-9]{1,5})");
    private static final Pattern TAGGED = Pattern.compile("[^{]*\\{[^}]+}.*");

    private RedisStoreFailures() {}

    /** Returns the Redis Cluster node that has all keys of that prefix, if the failure is a MOVED that names it. */
    static Optional<Endpoint> movedTo(Throwable failure, String prefix, Endpoint asked) {
        Matcher moved = MOVED.matcher(String.valueOf(failure.getMessage()));
        try {
            return moved.matches() && TAGGED.matcher(prefix).matches()
                    ? Optional.of(new Endpoint(
                            moved.group(1).isEmpty() ? asked.host() : moved.group(1), Integer.parseInt(moved.group(2))))
                    : Optional.empty();
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }

    /** Returns the failure's message with a remedy. */
    static String withRemedy(Throwable failure, PeerStateStoreSettings.Redis settings) {
        String remedy = switch (failure instanceof RedisErrorReplyException refused ? refused.code() : "") {
            case "MOVED", "CROSSSLOT" ->
                "Redis Cluster needs the same hash tag on all keys, so set prefix: \"{outrider}:\"" + " on all nodes";
            case "WRONGPASS", "NOAUTH" -> "correct user and password_file in peers.redis";
            case "NOPERM" -> "give the Redis user access to the prefix's keys and channel";
            case "OOM" -> "raise its maxmemory";
            case "READONLY" -> "this is a replica, so name the primary in peers.redis";
            // With TLS 1.3 a certificate is refused after the handshake, and all that is seen is that Redis
            // hangs up.
            default -> settings.tls() ? TLS_REMEDY : "check that Redis is running, and whether it wants" + " tls: true";
        };
        return failure.getMessage() + "; " + remedy;
    }
}
