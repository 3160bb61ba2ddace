package org.bolabaden.outrider.features.redeploy;

import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.sidecar.Feature;

/** Holds a site's requests during a redeploy, and reopens a site whose release had failed once it serves. */
@Singleton
public record RedeployFeature(FailedReleaseWatch failedReleases) implements Feature {
    @Override
    public List<Stage> stages() {
        return List.of(failedReleases);
    }
}
