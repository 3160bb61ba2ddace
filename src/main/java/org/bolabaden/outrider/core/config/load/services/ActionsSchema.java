package org.bolabaden.outrider.core.config.load.services;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.ActionChoices;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes the key {@code actions}, of a service and of the defaults. */
final class ActionsSchema {
    private static final Key<Boolean> MARK_DOWN =
            choice(BackendAction.MARK_DOWN, "Mark a failed server down before HAProxy's own health check does.");
    private static final Key<Boolean> WEIGHTS =
            choice(BackendAction.WEIGHTS, "Lower the weight of a slow or failing server.");
    private static final Key<Boolean> EJECT =
            choice(BackendAction.EJECT, "Eject a server that passes its health check and fails its clients' requests.");

    static final Key<ActionChoices> KEY = Key.optional(
            "actions",
            FixedKeyMappingSchema.of(
                    "a mapping such as {mark_down: on, weights: on, eject: off}",
                    List.of(MARK_DOWN, WEIGHTS, EJECT),
                    ActionsSchema::choices),
            "For a backend of your own haproxy.cfg: switches [Outrider's actions](services.md#actions) on or off.");

    private ActionsSchema() {}

    private static Key<Boolean> choice(BackendAction action, String documentation) {
        return Key.optional(
                action.word(),
                ScalarSchemas.onOrOff(true, false),
                documentation + " Default: where that is known to be safe.");
    }

    private static ActionChoices choices(DecodedValuesByKey keys) {
        Map<BackendAction, Boolean> written = new EnumMap<>(BackendAction.class);
        keys.get(MARK_DOWN).ifPresent(on -> written.put(BackendAction.MARK_DOWN, on));
        keys.get(WEIGHTS).ifPresent(on -> written.put(BackendAction.WEIGHTS, on));
        keys.get(EJECT).ifPresent(on -> written.put(BackendAction.EJECT, on));
        return new ActionChoices(written);
    }

    static ActionChoices of(DecodedValuesByKey keys) {
        return keys.get(KEY).orElse(ActionChoices.NONE);
    }
}
