/**
 * Decides who may read the API, who may make changes, and who is a peer. In come a request's connection, headers and
 * token; out goes its admission or a refusal with the reason.
 */
@NullMarked
package org.bolabaden.outrider.core.report.api.access;

import org.jspecify.annotations.NullMarked;
