package org.bolabaden.outrider.support.observe;

import java.time.Instant;

/** This program's version, and when this process made its stages. */
public record SidecarStart(String version, Instant at) {}
