/** Brings the registry from git or from the peers. */
@NullMarked
package org.bolabaden.outrider.features.distribution;

import org.jspecify.annotations.NullMarked;
