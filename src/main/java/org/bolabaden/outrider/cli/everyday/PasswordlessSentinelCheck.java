package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.SentinelSettings;
import org.bolabaden.outrider.support.names.BlockingHappyEyeballs;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.time.Deadline;

/** Finds the installer's Sentinels that take commands without a password, for {@code outrider lint}. */
final class PasswordlessSentinelCheck {
    private static final LoginCredentials INSTALLERS_LOGIN =
            new LoginCredentials(Optional.empty(), Path.of("/run/secrets/redis_password"));
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final String PONG = "+PONG";

    private PasswordlessSentinelCheck() {}

    /** Returns one warning for all of them. It asks no Sentinel on a machine that lacks the fleet's password. */
    static List<String> lines(Registry registry) {
        List<String> open = registry.services().values().stream()
                .flatMap(service -> service.sentinel().stream())
                .filter(PasswordlessSentinelCheck::areTheInstallers)
                .flatMap(settings -> settings.sentinels().stream())
                .distinct()
                .filter(PasswordlessSentinelCheck::answersWithoutLogin)
                .map(Endpoint::toString)
                .toList();
        return open.isEmpty()
                ? List.of()
                : List.of("every container can send commands to the Sentinels that have no password: "
                        + String.join(", ", open)
                        + ". Once all nodes have this release, set a password by running this on one node (no write"
                        + " is lost):"
                        + " sudo /var/lib/bolabaden/bundle/helm-free-deploy/protect-sentinels.sh");
    }

    private static boolean areTheInstallers(SentinelSettings settings) {
        return settings.master().equals("redis-main")
                && settings.login().equals(Optional.of(INSTALLERS_LOGIN))
                && Files.exists(INSTALLERS_LOGIN.passwordFile());
    }

    private static boolean answersWithoutLogin(Endpoint sentinel) {
        try (Socket socket = BlockingHappyEyeballs.connect(
                sentinel.host(), sentinel.port(), Optional.empty(), Deadline.after(TIMEOUT))) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(PONG.length()), StandardCharsets.US_ASCII)
                    .equals(PONG);
        } catch (IOException silent) {
            // The status names a Sentinel that does not answer.
            return false;
        }
    }
}
