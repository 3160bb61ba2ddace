/**
 * Imports the configuration of one Traefik. In come its files, its containers' labels and the responses of its API; out
 * go drafts of services, made of its routers. It names each key that it cannot convert.
 */
@NullMarked
package org.bolabaden.outrider.cli.importing.traefik;

import org.jspecify.annotations.NullMarked;
