package org.bolabaden.outrider.features.alerts.messages;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Names a fault so that all nodes that see it use the same name. A fault in one node's own files or parts has that
 * node in its name.
 */
record AlertDedupKeys(String node) {
    private static final int HASH_BYTES = 8;

    String of(FaultKey key, FaultNotificationState notification) {
        return hash(key, notification.alert().map(this::place).orElseGet(() -> place(key, notification.event())));
    }

    /** Two one-off events are the same only if they report the same change. */
    String ofEvent(FaultKey key, FaultNotificationState notification) {
        return hash(
                "news",
                of(key, notification),
                notification.event().from().orElse(""),
                notification.event().to().orElse(""));
    }

    /** Returns the name under which the peers report that this node is down. */
    String ofOwnOutage() {
        return hash(Alert.keyOfNodeOutage(node), "");
    }

    /** The faults that one message reports of one cause are one incident. */
    String ofIncident(FaultKey key, FaultNotificationState notification, Instant sent) {
        return hash(
                node, sent.toString(), notification.alert().map(Alert::root).orElseGet(() -> of(key, notification)));
    }

    private String place(Alert alert) {
        Cause cause = alert.cause();
        if (alert.isOutage()
                || alert.isRefusedCopy()
                || !cause.about().equals(Cause.About.CONFIGURATION)
                || !cause.down().isEmpty()) {
            return "";
        }
        // The nodes share services.yaml, so the same error in it is one fault.
        return cause.kind() == CauseKind.REGISTRY ? cause.why() : node;
    }

    private String place(FaultKey key, Event event) {
        if (key.isOf(FaultKind.REGISTRY)) {
            return event.reason().orElse(node);
        }
        return event.service().or(event::backend).isPresent() && !key.isOf(FaultKind.RECEIVER) ? "" : node;
    }

    private static String hash(FaultKey key, String place) {
        return hash(key.kind(), key.service().orElse(""), key.backend().orElse(""), place);
    }

    private static String hash(String... parts) {
        return HexFormat.of()
                .formatHex(
                        Sha256.digest().digest(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)),
                        0,
                        HASH_BYTES);
    }
}
