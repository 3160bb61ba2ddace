package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * Which responses of a service may be cached.
 *
 * @param scope {@code static} or {@code all}
 * @param seconds how long they may be cached
 */
@RegisterForReflection
public record CacheModel(String scope, long seconds) implements DocumentedTemplateType {}
