/**
 * Reads Compose files. In come the files of a project, which Docker Compose resolves if it is installed; out go its
 * containers as values. It starts no container.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.docker.compose;

import org.jspecify.annotations.NullMarked;
