/**
 * Checks HAProxy's outputs, and supplies what their templates take from this machine. In come a rendering and
 * the user's haproxy.cfg; out go the errors that HAProxy would meet, and the user's settings that must be kept. It
 * sends HAProxy no command.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.haproxy.files;

import org.jspecify.annotations.NullMarked;
