package org.bolabaden.outrider.core.config.running;

/**
 * Why a change of the registry looks like an accident.
 *
 * @param what ends the words "a change that", for the title of a cause
 * @param why ends the words "it is held, because"
 */
public record SuspiciousRegistryChange(String what, String why) {
    static SuspiciousRegistryChange of(MassRemovalGuard.Loss loss) {
        return new SuspiciousRegistryChange(
                "removes most services", "it lacks " + loss + " of the running configuration");
    }

    public String title() {
        return "a change that " + what + " needs confirmation";
    }
}
