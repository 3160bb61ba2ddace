/**
 * Defines the keys of services.yaml, and combines its files. In come the parsed files; out goes one consistent
 * registry, or errors with their places, such as two services that ask for one port.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load.services;

import org.jspecify.annotations.NullMarked;
