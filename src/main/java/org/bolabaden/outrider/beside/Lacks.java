package org.bolabaden.outrider.beside;

import java.util.ArrayList;
import java.util.List;

/** Collects what a Traefik lacks. */
final class Lacks {
    /** Commands that have to run on the host before the edit. */
    final List<String> before = new ArrayList<>();

    final List<LackedSetting> settings = new ArrayList<>();

    /** The keys that have to go. */
    final List<List<String>> removals = new ArrayList<>();

    /** Mounts and published ports, in the short form of Compose and {@code docker run}. */
    final List<String> mounts = new ArrayList<>();

    final List<String> ports = new ArrayList<>();

    /** What the user has to decide, as a sentence each. */
    final List<String> warnings = new ArrayList<>();

    boolean isEmpty() {
        return settings.isEmpty() && removals.isEmpty() && mounts.isEmpty() && ports.isEmpty();
    }
}
