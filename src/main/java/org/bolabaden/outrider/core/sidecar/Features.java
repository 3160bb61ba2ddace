package org.bolabaden.outrider.core.sidecar;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Stage;

/** The features of this sidecar, in the order in which they start. */
public record Features(List<Feature> all) {

    Stream<Stage> stages(boolean ofWitnesses) {
        return all.stream()
                .filter(feature -> feature instanceof Feature.Witness == ofWitnesses)
                .flatMap(feature -> feature.stages().stream());
    }
}
