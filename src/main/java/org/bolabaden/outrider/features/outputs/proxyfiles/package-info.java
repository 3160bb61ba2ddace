/**
 * Writes every file in the proxies' directories that is not rendered from a template. In come the plan's routers, and
 * the values that the reader of Traefik's API and the certificates' stages hand over.
 * {@link org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter} checks them and writes them from one thread. Nothing
 * here decides what a file is to contain.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.proxyfiles;

import org.jspecify.annotations.NullMarked;
