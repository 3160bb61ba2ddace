package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.events.Cause;

/**
 * What the finders of causes have worked out. They explain a failure or warn of one, and never make a name well.
 *
 * @param checks why checks fail, where that is no fault of the backend
 */
public record DiagnosedCauses(
        List<Cause> causes, List<OverviewInput.OfName> names, Map<BackendId, NonBackendCheckFailure> checks) {}
