package org.bolabaden.outrider.features.certificates.order;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The URL of a registered account, as it is saved.
 *
 * @param account its {@link AcmeAccount#id}
 */
@RegisterForReflection
record AccountUrlJson(String account, String url) implements JsonRecord {}
