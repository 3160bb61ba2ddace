package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The JSON that a user's own webhook receives. docs/reference/events.md#the-webhook defines its format. */
public final class WebhookBody {
    private static final int MAX_ITEMS = 500;
    private static final String ALGORITHM = "HmacSHA256";

    private WebhookBody() {}

    /** Returns the request body for a webhook. */
    public static String of(NotificationMessage message) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("version", 1)
                .put("node", message.node())
                .put("at", message.at().toString())
                .put("test", message.test())
                .put("level", message.level().word())
                .put("title", NotificationTextFormatter.title(message))
                .put("open", message.open())
                .put("missed", message.missed())
                .put("left_out", Math.max(0, message.lines().size() - MAX_ITEMS));
        message.heldBack().ifPresent(late -> body.put("held_back_s", late.toMillis() / 1e3));
        ArrayNode lines = body.putArray("items");
        List<NotificationLine> shown =
                message.lines().subList(0, Math.min(MAX_ITEMS, message.lines().size()));
        shown.forEach(line -> write(lines.addObject(), line));
        return body.toString();
    }

    private static void write(ObjectNode out, NotificationLine line) {
        out.put("kind", line.kind().word()).put("level", line.level().word()).put("event", line.event());
        line.service().ifPresent(service -> out.put("service", service));
        line.backend().ifPresent(backend -> out.put("backend", backend));
        out.put("reason", line.reason()).put("since", line.since().toString());
        line.lasted().ifPresent(lasted -> out.put("lasted_s", lasted.toMillis() / 1e3));
        out.put("times", line.times());
        line.alert().ifPresent(alert -> {
            out.put("title", alert.title())
                    .put("cause", alert.cause().kind().word())
                    .put("remedy", alert.remedy());
            alert.cause().about().node().ifPresent(node -> out.put("node", node));
        });
    }

    /** Returns the value of {@code X-Outrider-Signature} for a body: {@code sha256=} and the HMAC in hexadecimal. */
    public static String signature(String body, String key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java has HMAC-SHA256", missing);
        }
    }
}
