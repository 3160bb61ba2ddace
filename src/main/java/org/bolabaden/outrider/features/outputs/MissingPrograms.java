package org.bolabaden.outrider.features.outputs;

import jakarta.inject.Singleton;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.features.outputs.render.check.MissingExecutableCheck;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;

/** Warns at the start of each program that a template needs, and that is not installed. */
@Singleton
record MissingPrograms(RunningConfiguration configuration, EventLog events) implements Stage {
    @Override
    public void start() {
        MissingExecutableCheck.of(
                        configuration.settings().templates(), System.getenv().getOrDefault("PATH", ""))
                .forEach(line -> events.emit(Event.warn("program_missing").reason(line)));
    }
}
