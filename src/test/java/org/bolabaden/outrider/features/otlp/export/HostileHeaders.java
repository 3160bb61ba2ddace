package org.bolabaden.outrider.features.otlp.export;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.fuzz.Output;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.support.events.Event;

/** The file with a collector's headers, which are secret. */
public final class HostileHeaders {
    private HostileHeaders() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws Exception {
        Path file = Files.createDirectories(scratch.resolve("otlp")).resolve("headers");
        return List.of(Target.answering("otlp-headers", input -> {
                    Files.write(file, input);
                    List<Event> events = new ArrayList<>();
                    boolean any = !new CollectorRequestHeaders(file, events::add)
                            .read()
                            .isEmpty();
                    return Reading.of(any).telling(Output.by(events));
                })
                .keepingSecret());
    }
}
