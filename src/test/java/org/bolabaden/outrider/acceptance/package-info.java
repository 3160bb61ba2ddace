/**
 * The promise as a whole: three nodes that the installer has made, in a network of their own, each with its proxies, a
 * Redis, a Sentinel and some sites, a public DNS and a CA in front, and clients who never stop
 * asking. Every line of the first user's checklist and every failure story is a test; what each cost is written to
 * bench/RESULTS.md.
 */
package org.bolabaden.outrider.acceptance;
