/** Exchanges reports with the other nodes' sidecars. */
@NullMarked
package org.bolabaden.outrider.features.peers;

import org.jspecify.annotations.NullMarked;
