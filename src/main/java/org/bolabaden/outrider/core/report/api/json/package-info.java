/**
 * The responses of the API as records. In come the other stages' snapshots; out go the values that the routes return
 * and the commands read. The names of the records and of their fields are a part of the public interface.
 */
@NullMarked
package org.bolabaden.outrider.core.report.api.json;

import org.jspecify.annotations.NullMarked;
