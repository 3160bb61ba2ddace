/**
 * The certificates of the fleet. They come in from a directory, from an order, or sealed from a peer; for each set of
 * names the newest valid one is kept on disk and goes to the proxies. Peers hear which ones this node holds.
 *
 * <p>A private key leaves this package in three ways only: to the state directory, to a proxy, and sealed to a peer
 * that proved the token. It is never part of a message, an exception or a {@code toString}.
 */
@NullMarked
package org.bolabaden.outrider.features.certificates.store;

import org.jspecify.annotations.NullMarked;
