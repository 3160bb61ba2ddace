/**
 * The HTTP interface: status, services, backends, plan and events as JSON, health for orchestrators, errors as RFC 9457
 * problems. It reads the other stages' snapshots, and changes nothing by itself.
 */
@NullMarked
package org.bolabaden.outrider.core.report.api;

import org.jspecify.annotations.NullMarked;
