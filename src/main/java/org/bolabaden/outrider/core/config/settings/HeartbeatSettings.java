package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The outside monitor that this node calls while it serves.
 *
 * @param ca the CAs to trust; empty for the system's
 */
public record HeartbeatSettings(NotificationReceiver.Address url, Optional<Path> ca) {}
