package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * The parts of the user's HAProxy configuration that are kept: from the file before Outrider's, or from the user's part
 * of Outrider's file.
 *
 * @param settings whole sections that stand before Outrider's: {@code global}, {@code resolvers} and the like
 * @param defaults the user's {@code defaults}, for the user's files that are read after Outrider's
 * @param socket true if these sections define the runtime socket, so that Outrider need not
 * @param logs true if the user's proxies write an access log
 */
@RegisterForReflection
public record PreservedConfigModel(String settings, String defaults, boolean socket, boolean logs)
        implements DocumentedTemplateType {
    public static final PreservedConfigModel NOTHING = new PreservedConfigModel("", "", false, false);
}
