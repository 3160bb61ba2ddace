package org.bolabaden.outrider.support.json;

/**
 * A record whose components are the keys of a JSON object, in snake case and in their order.
 *
 * <p>Unknown keys are ignored, since a later release may have written them. A missing or null text, list or map is read
 * as empty, a number as 0, a boolean as false. A missing time, enum or record makes the object invalid, unless the
 * component is an {@code Optional}. An empty {@code Optional} is not written.
 *
 * <p>The native executable binds only records that are registered for reflection. {@code JsonRecordRegistrationTest}
 * checks that for each record of this type, and for all that it holds.
 */
public interface JsonRecord {}
