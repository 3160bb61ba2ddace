package org.bolabaden.outrider.features.frontdoor;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.report.overview.StepResult;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * The steps that a client of one name takes at this node, as JSON. This is public API: change it only on purpose.
 *
 * @param service the service that gets the requests; absent if the name has become none
 * @param curl the command that repeats this node's own request; absent unless that has got a bad response
 */
@RegisterForReflection(targets = {NameJson.class, StepResult.class, StepResult.Result.class, RequestPathStep.class})
public record NameJson(String name, Optional<String> service, List<StepResult> steps, Optional<String> curl) {}
