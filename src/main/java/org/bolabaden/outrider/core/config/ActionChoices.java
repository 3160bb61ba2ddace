package org.bolabaden.outrider.core.config;

import java.util.EnumMap;
import java.util.Map;

/**
 * What the key {@code actions} of services.yaml says.
 *
 * @param written true for an action that is switched on, and false for one that is switched off
 */
public record ActionChoices(Map<BackendAction, Boolean> written) {
    public static final ActionChoices NONE = new ActionChoices(Map.of());

    public ActionChoices {
        written = Map.copyOf(written);
    }

    public boolean optsIn(BackendAction action) {
        return written.getOrDefault(action, false);
    }

    public boolean optsOut(BackendAction action) {
        return !written.getOrDefault(action, true);
    }

    /** Returns these choices as the defaults for a service that has its own. */
    public ActionChoices under(ActionChoices own) {
        if (own.written.isEmpty()) {
            return this;
        }
        Map<BackendAction, Boolean> all = new EnumMap<>(own.written);
        written.forEach(all::putIfAbsent);
        return new ActionChoices(all);
    }
}
