package org.bolabaden.outrider.support.observe;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a test class that judges who may enter, or where writes go. A wait that runs out there may mean that a login
 * stayed open, so {@code .ci/repeatable.py} gives the class a second try only if its programs did not come up.
 */
@Target(ElementType.TYPE)
public @interface GuardsOrWrites {}
