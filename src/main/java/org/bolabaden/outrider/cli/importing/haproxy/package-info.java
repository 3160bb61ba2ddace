/**
 * Imports a haproxy.cfg. In come its sections; out go drafts of services, found by taking sample requests through its
 * rules. It names each line that it cannot convert.
 */
@NullMarked
package org.bolabaden.outrider.cli.importing.haproxy;

import org.jspecify.annotations.NullMarked;
