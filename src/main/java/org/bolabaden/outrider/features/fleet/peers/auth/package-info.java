/**
 * Lets two sidecars prove to each other that they know the token of {@code peers.token_file}, without sending it. The
 * asking node gets a nonce from the other and proves its knowledge with it; the response carries a proof too.
 * Only {@link org.bolabaden.outrider.features.fleet.peers.auth.PeerToken}, which reads the file, does I/O.
 *
 * <p>Both sides show an HMAC-SHA256 with a key that PBKDF2 makes of the token:
 *
 * <pre>
 * GET /api/v1/local                                 401, WWW-Authenticate: Outrider nonce="N1"
 * GET /api/v1/local                                 200, ETag: "…"
 * Authorization: Outrider node="node2", nonce="N1",      Authentication-Info: nonce="N2", proof="…"
 *                random="R", proof="…"
 * </pre>
 *
 * <p>The request's proof covers the node that is meant, N1, R, method and path; the response's covers these, status, ETag and body.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.peers.auth;

import org.jspecify.annotations.NullMarked;
