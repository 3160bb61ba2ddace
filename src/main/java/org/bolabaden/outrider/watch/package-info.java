/**
 * Watches the discovered containers for which no check is written, without sending requests to the applications.
 *
 * <p>In come two separate signs for each container: whether the way to its node works ({@code Ways}), and what its
 * owner knows of it (on the owner {@code OwnContainers}, elsewhere the routes that the owner vouches for). While both
 * agree with the last check, that check's result is repeated and the name gets no request. When a sign changes, the
 * name is checked at once. Verdicts remain the work of {@code health}. A way or a port that has never answered takes no
 * container out.
 */
@NullMarked
package org.bolabaden.outrider.watch;

import org.jspecify.annotations.NullMarked;
