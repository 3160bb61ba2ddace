package org.bolabaden.outrider.cli.importing.haproxy;

/**
 * A made-up request with which the import tries out the rules of a haproxy.cfg. It represents all requests that match
 * the same conditions. A star stands for characters that no condition names.
 *
 * @param host for a tcp service, the TLS server name
 * @param path empty if it is not chosen yet, so that tests of paths stay open
 * @param tls whether HAProxy itself ended TLS for it
 */
record SampleRequest(String host, String path, boolean tls) {}
