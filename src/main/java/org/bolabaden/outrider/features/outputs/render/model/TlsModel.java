package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * The CA file for verifying the certificates of a service's backends.
 *
 * @param ca a PEM file; empty for the system's CAs
 */
@RegisterForReflection
public record TlsModel(String ca) implements DocumentedTemplateType {}
