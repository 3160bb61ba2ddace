/**
 * The certificates that the nodes hold, as each node reports them to its peers. A report is sent unencrypted, so no
 * value here holds a key.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.certificates;

import org.jspecify.annotations.NullMarked;
