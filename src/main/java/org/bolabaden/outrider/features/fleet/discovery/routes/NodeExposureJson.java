package org.bolabaden.outrider.features.fleet.discovery.routes;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.support.json.JsonRecord;

/** A {@link NodeExposure} as JSON. */
@RegisterForReflection
public record NodeExposureJson(@JsonProperty("public") boolean isPublic, boolean declared, List<String> published)
        implements JsonRecord {
    public static NodeExposureJson of(NodeExposure exposure) {
        return new NodeExposureJson(exposure.isPublic(), exposure.declared(), exposure.published());
    }

    public NodeExposure toExposure() {
        return new NodeExposure(isPublic, declared, published);
    }
}
