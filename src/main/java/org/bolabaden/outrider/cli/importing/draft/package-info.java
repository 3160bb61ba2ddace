/**
 * The services that an import has found so far. In come the keys and remarks that the readers of HAProxy's and
 * Traefik's files make; out goes the text of a services.yaml.
 */
@NullMarked
package org.bolabaden.outrider.cli.importing.draft;

import org.jspecify.annotations.NullMarked;
