/** Lists the features that plug into the core. Each has a package below this one, with its wiring and its routes of the API. */
@NullMarked
package org.bolabaden.outrider.features;

import org.jspecify.annotations.NullMarked;
