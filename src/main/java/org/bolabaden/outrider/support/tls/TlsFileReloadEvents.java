package org.bolabaden.outrider.support.tls;

import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;

/** Makes the events for TLS files that have changed. */
public final class TlsFileReloadEvents {
    private TlsFileReloadEvents() {}

    /**
     * Returns the event for the result of checking the files, if it needs one.
     *
     * @param setting the key that names the files, {@code api.tls} or {@code peers}
     */
    public static Optional<Event> of(String setting, ReloadingTlsFiles.Result result) {
        return switch (result) {
            case ReloadingTlsFiles.Result.Same same -> Optional.empty();
            case ReloadingTlsFiles.Result.Renewed renewed ->
                Optional.of(Event.info("certificate_renewed")
                        .reason(setting + ": the TLS files have changed; new connections use the new ones"));
            case ReloadingTlsFiles.Result.Unusable unusable ->
                Optional.of(Event.warn("certificate_unusable")
                        .reason(setting + ": " + unusable.why() + "; the previous files stay in use"));
        };
    }
}
