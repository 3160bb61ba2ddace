/**
 * In: the state and uptime of chosen services. Out: a page and badges for everybody, on a listener of their own. It never sees an
 * address, a node, a reason or a file name.
 */
@NullMarked
package org.bolabaden.outrider.statuspage;

import org.jspecify.annotations.NullMarked;
