package org.bolabaden.outrider.sidecar;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Stage;

/** The features of this sidecar, in the order in which they start. */
public record Features(List<Feature> all) {
    /** Tells each feature that is a {@link CoreListener}. */
    void tell(Consumer<CoreListener> news) {
        for (Feature feature : all) {
            if (feature instanceof CoreListener listener) {
                news.accept(listener);
            }
        }
    }

    Stream<Stage> stages(boolean ofWitnesses) {
        return all.stream()
                .filter(feature -> feature instanceof Feature.Witness == ofWitnesses)
                .flatMap(feature -> feature.stages().stream());
    }
}
