/** Sends alerts and heartbeats. */
@NullMarked
package org.bolabaden.outrider.features.alerts;

import org.jspecify.annotations.NullMarked;
