package org.bolabaden.outrider.support.json;

/**
 * A record that is left out of its list if it is invalid, so that the other entries hold. Its constructor may refuse it
 * with an {@link IllegalArgumentException}.
 */
public interface SkipIfInvalidRecord extends JsonRecord {}
