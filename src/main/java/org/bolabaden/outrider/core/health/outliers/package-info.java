/**
 * Outlier detection. In come the proxies' counters of responses and the responses to Outrider's own requests for a
 * front page. Out go the backends that fail clients while a copy does not
 * ({@link org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult}), and the errors for which no backend is to
 * blame. It must never eject the last backend, nor a backend for errors that its copies would give too.
 */
@NullMarked
package org.bolabaden.outrider.core.health.outliers;

import org.jspecify.annotations.NullMarked;
