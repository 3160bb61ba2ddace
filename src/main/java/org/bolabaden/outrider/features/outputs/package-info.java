/** Renders the proxies' files. */
@NullMarked
package org.bolabaden.outrider.features.outputs;

import org.jspecify.annotations.NullMarked;
