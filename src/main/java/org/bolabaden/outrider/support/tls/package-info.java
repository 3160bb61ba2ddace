/**
 * Reads certificates, keys and CAs from PEM files into the JDK's key and trust managers, and reloads this sidecar's own
 * when their files change. It also has the host's roots, which count wherever no CA file is named. It makes no access
 * decisions, and never reveals a key.
 */
@NullMarked
package org.bolabaden.outrider.support.tls;

import org.jspecify.annotations.NullMarked;
