/**
 * How two sidecars show each other that they know the token of {@code peers.token_file}, without sending it. Who asks
 * gets a nonce from the other, and proves with it that he knows the token; the answer proves the same. {@link
 * org.bolabaden.outrider.peers.proof.TokenCallers} says to whom the token itself may still go: releases before this one know
 * nothing else. All but {@link org.bolabaden.outrider.peers.proof.PeerToken}, which reads the file, is free of I/O.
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
 * <p>The question's proof covers the node that is meant, N1, R, method and path; the answer's covers these, status, ETag and body.
 */
@NullMarked
package org.bolabaden.outrider.peers.proof;

import org.jspecify.annotations.NullMarked;
