/**
 * What the nodes tell each other about their names. In come the peers' reports; out goes this node's, for which a
 * peer's request may wait. Nothing here decides who serves a name.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.reports;

import org.jspecify.annotations.NullMarked;
