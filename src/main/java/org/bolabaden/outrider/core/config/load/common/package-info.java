/**
 * The schemas that keys of several files share: single values, paths, URLs, headers and Traefik's names. In comes a
 * part of a YAML file; out goes its value, or an error with its place.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load.common;

import org.jspecify.annotations.NullMarked;
