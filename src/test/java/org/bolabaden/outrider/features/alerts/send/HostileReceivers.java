package org.bolabaden.outrider.features.alerts.send;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Address;
import org.bolabaden.outrider.fuzz.Hostile;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/** What the receivers of notifications answer, and the files that say who they are. */
public final class HostileReceivers {
    private HostileReceivers() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws IOException {
        Path directory = Files.createDirectories(scratch.resolve("notify"));
        Path own = Files.writeString(directory.resolve("token"), Hostile.SECRET + "\n");
        return List.of(
                Target.answering("receiver", input -> answered(own, input))
                        .by(new JsonGrammar())
                        .keepingSecret(),
                Target.refusing("receiver-file", IOException.class, input -> {
                            Path file = Files.write(directory.resolve("url"), input);
                            new ReceiverSecretReader().url(new Address.InFile(file));
                            return Reading.taken();
                        })
                        .keepingSecret());
    }

    private static Reading answered(Path token, byte[] input) throws IOException {
        ReceiverSecretReader secrets = new ReceiverSecretReader();
        secrets.secret(token);
        String body = new String(input, StandardCharsets.UTF_8);
        int status = List.of(200, 302, 429, 500, 403, 429).get(input.length % 6);
        VertxHttpClient.Response response =
                new VertxHttpClient.Response(status, body.lines().findFirst(), body);
        return switch (HttpPost.judge(response, true, secrets)) {
            case DeliveryOutcome.Delivered taken -> Reading.taken().telling(taken.text());
            case DeliveryOutcome.PartlyDelivered partly -> Reading.taken().telling(partly.text());
            case DeliveryOutcome.Failed failed -> Reading.refused(List.of(failed.text()));
        };
    }
}
