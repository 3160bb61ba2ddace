package org.bolabaden.outrider.importing;

/**
 * A request that stands for all that the conditions of a haproxy.cfg cannot tell from it. A star stands for characters
 * that no condition names.
 *
 * @param host for a tcp service, the TLS server name
 * @param path empty if it is not chosen yet, so that tests of paths stay open
 * @param tls whether HAProxy itself ended TLS for it
 */
record SampleRequest(String host, String path, boolean tls) {}
