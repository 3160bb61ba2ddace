package org.bolabaden.outrider.cli.checktraefik;

import java.util.ArrayList;
import java.util.List;

/** Collects the changes that the user's own Traefik needs to work with Outrider. */
final class RequiredTraefikChanges {
    /** Commands that the user must run on the host before editing Traefik's configuration. */
    final List<String> before = new ArrayList<>();

    final List<RequiredTraefikSetting> settings = new ArrayList<>();

    /** The keys to remove from Traefik's static configuration. */
    final List<List<String>> removals = new ArrayList<>();

    /** Mounts and published ports, in the short form of Compose and {@code docker run}. */
    final List<String> mounts = new ArrayList<>();

    final List<String> ports = new ArrayList<>();

    /** Warnings about the user's Traefik, for cases where the user has to decide what to change. */
    final List<String> warnings = new ArrayList<>();

    boolean isEmpty() {
        return settings.isEmpty() && removals.isEmpty() && mounts.isEmpty() && ports.isEmpty();
    }
}
