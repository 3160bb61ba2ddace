/**
 * How the registry reaches this node when it is pulled: in comes a repository's branch, out goes a directory with the files of
 * one commit, for the registry to read. It judges where files come from, never what they say, and never touches a file of the
 * user's: all that it writes is in {@code state_dir/distribution}.
 *
 * <p>It runs {@code git} itself, so that deploy keys, {@code known_hosts} and {@code allowed_signers} work as operators
 * know them; JGit costs megabytes and cannot verify ssh signatures. The clone is a cache: each commit becomes a
 * directory, and the registry is read through a link to it. A force-push is followed, since git knows no right history.
 */
@NullMarked
package org.bolabaden.outrider.distribution;

import org.jspecify.annotations.NullMarked;
