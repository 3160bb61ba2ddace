package org.bolabaden.outrider.cli.external;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;
import org.bolabaden.outrider.features.alerts.send.DeliveryOutcome;
import org.bolabaden.outrider.features.alerts.send.NotificationSender;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code outrider notify} lists the receivers of notifications. {@code --test} sends each a test message. */
@Command(
        name = "notify",
        description = "Lists the alert receivers. With --test, sends each a test message and prints the responses.")
public final class NotifyCommand extends JsonOutputBaseCommand {
    @Parameters(arity = "0..1", paramLabel = "RECEIVER", description = "Only this receiver")
    private @Nullable String name;

    @Option(names = "--test", description = "Send a test message; needs no running sidecar")
    private boolean test;

    @Override
    public Integer call() throws Exception {
        NodeSettings settings = files().settings();
        List<NotificationReceiver> receivers = settings.receivers().stream()
                .filter(receiver -> name == null || receiver.name().equals(name))
                .toList();
        if (receivers.isEmpty()) {
            throw new IOException((name == null ? "no receiver" : "no receiver '" + name + "'")
                    + " under 'notify' in watcher.yaml; receivers: "
                    + settings.receivers().stream()
                            .map(NotificationReceiver::name)
                            .toList());
        }
        return test ? report(deliver(settings, receivers)) : list(receivers);
    }

    private int list(List<NotificationReceiver> receivers) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        receivers.forEach(receiver -> row(rows, receiver).put("min_level", level(receiver)));
        return tell(
                rows,
                true,
                terminal -> receivers.forEach(receiver -> terminal.out()
                        .printf(
                                "%-24s %-8s from level %s%n",
                                receiver.name(), receiver.target().kind(), level(receiver))));
    }

    private static String level(NotificationReceiver receiver) {
        return receiver.selection().minLevel().word();
    }

    private static ObjectNode row(ArrayNode rows, NotificationReceiver receiver) {
        return rows.addObject()
                .put("receiver", receiver.name())
                .put("kind", receiver.target().kind());
    }

    /** Sends the test messages one at a time, so that a user who watches a phone can tell which receiver delivered. */
    private Map<NotificationReceiver, DeliveryOutcome> deliver(
            NodeSettings settings, List<NotificationReceiver> receivers) throws Exception {
        try (CliVertxInstance vertx = new CliVertxInstance()) {
            NotificationSender sender = new NotificationSender(vertx.vertx());
            Map<NotificationReceiver, DeliveryOutcome> outcomes = new LinkedHashMap<>();
            for (NotificationReceiver receiver : receivers) {
                NotificationMessage message =
                        NotificationMessage.test(settings.node().value(), Instant.now());
                outcomes.put(
                        receiver,
                        ProgressSpinner.during(terminal(), receiver.name(), () -> sender.deliver(message, receiver)));
            }
            return outcomes;
        }
    }

    private int report(Map<NotificationReceiver, DeliveryOutcome> outcomes) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        outcomes.forEach((receiver, outcome) -> row(rows, receiver)
                .put("delivered", outcome instanceof DeliveryOutcome.Delivered)
                .put("answer", outcome.text()));
        boolean all = outcomes.values().stream().allMatch(DeliveryOutcome.Delivered.class::isInstance);
        return tell(
                rows,
                all,
                terminal -> outcomes.forEach((receiver, outcome) -> terminal.out()
                        .printf(
                                "%s %s (%s): %s%n",
                                outcome instanceof DeliveryOutcome.Delivered ? terminal.good("✔") : terminal.bad("✘"),
                                receiver.name(),
                                receiver.target().kind(),
                                outcome.text())));
    }
}
