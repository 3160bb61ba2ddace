/** Asks the running sidecar over its socket or its port, and reads the responses into records. It prints nothing. */
@NullMarked
package org.bolabaden.outrider.cli.client;

import org.jspecify.annotations.NullMarked;
