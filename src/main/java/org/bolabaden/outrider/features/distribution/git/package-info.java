/**
 * Pulls the registry from git. It turns a repository's branch into a directory with the files of one commit, which the
 * registry then reads. It checks where the files come from, never what they say. It never touches a file of the user's,
 * and writes only in {@code state_dir/distribution}.
 *
 * <p>It runs the {@code git} program, so that deploy keys, {@code known_hosts} and {@code allowed_signers} work as
 * operators know them. JGit costs megabytes and cannot verify ssh signatures. The clone is a cache: each commit becomes
 * a directory, and the registry is read through a link to it. A force-push is followed, because git cannot say which
 * history is the right one.
 */
@NullMarked
package org.bolabaden.outrider.features.distribution.git;

import org.jspecify.annotations.NullMarked;
