package org.bolabaden.outrider.core.config;

import java.time.Instant;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/**
 * The configuration in force: this node's settings and the registry.
 *
 * @param at when the registry took effect
 */
public record Configuration(NodeSettings settings, Registry registry, Instant at) {}
