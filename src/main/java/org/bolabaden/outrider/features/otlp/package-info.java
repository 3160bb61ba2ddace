/** Exports events, metrics and traces by OTLP. */
@NullMarked
package org.bolabaden.outrider.features.otlp;

import org.jspecify.annotations.NullMarked;
