package org.bolabaden.outrider.features.distribution.git;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * Outrider's bare, shallow clone of the registry's repository. It is only a cache: the files in use are in the
 * {@link GitCheckoutDirectories}, so the clone may be deleted whenever it seems broken.
 */
final class BareGitClone {
    /** How far back commits are fetched: enough to tell a branch that advanced from one that was rewritten. */
    static final int DEPTH = 50;

    private static final int SHA1_DIGITS = 40;
    private static final String HEAD = "refs/outrider/head";

    // The hash is searched for on a line of its own, because git may print warnings to the same output.
    private static final Pattern COMMIT = Pattern.compile("(?m)^[0-9a-f]{40,64}$");

    private final Git git;
    private final Git.Call call;
    private final Path directory;

    private final String hash;

    /**
     * Creates the clone for a repository that has this commit. The commit's length gives the hash algorithm, whose
     * default changes in git 3.0.
     */
    BareGitClone(Git git, Git.Call call, Path home, String commit) {
        this.hash = commit.length() == SHA1_DIGITS ? "sha1" : "sha256";
        this.git = git;
        this.call = call;
        this.directory = home.resolve("clone.git");
    }

    boolean exists() {
        return Files.exists(directory);
    }

    void discard() throws IOException {
        DirectoryListing.delete(directory);
    }

    /** Fetches the branch and returns its commit. A branch that was rewritten is fetched as any other. */
    String fetch(DistributionSettings.Git settings) throws FetchException {
        if (!exists()) {
            git.run(
                    "git init",
                    call,
                    List.of(
                            "init",
                            "--quiet",
                            "--bare",
                            "--template=",
                            "--object-format=" + hash,
                            "--",
                            directory.toString()));
        }
        runOnClone(
                "git fetch",
                call,
                "fetch --quiet --no-tags --no-recurse-submodules --no-write-fetch-head --force --depth=" + DEPTH
                        + " --",
                settings.repo(),
                "+refs/heads/" + settings.branch() + ":" + HEAD);
        String output = runOnClone("git rev-parse", call, "rev-parse --verify", HEAD + "^{commit}");
        Matcher commit = COMMIT.matcher(output);
        if (!commit.find()) {
            throw FetchException.failed("git rev-parse printed no commit ID for the fetched branch;"
                    + " check 'branch' in distribution.yaml");
        }
        return commit.group();
    }

    /**
     * Returns whether the given commit is an ancestor of the branch. One that is beyond the fetched depth counts as
     * not.
     */
    boolean descendsFrom(String before) {
        try {
            runOnClone("git merge-base", call, "merge-base --is-ancestor", before, HEAD);
            return true;
        } catch (FetchException not) {
            return false;
        }
    }

    /** Requires a valid ssh signature by one of the allowed signers. Other kinds of signature do not count. */
    void verify(String commit, Path allowedSigners) throws FetchException {
        if (!Files.isReadable(allowedSigners)) {
            throw FetchException.refused("allowed_signers_file " + ConfigExcerptRedactor.missing(allowedSigners)
                    + " cannot be read, so no signature can be verified; check that the file exists and is readable by"
                    + " this user");
        }
        try {
            runOnClone(
                    "git verify-commit",
                    call,
                    "-c gpg.minTrustLevel=fully -c gpg.program=/bin/false -c gpg.x509.program=/bin/false -c",
                    "gpg.ssh.allowedSignersFile=" + allowedSigners.toAbsolutePath(),
                    "verify-commit",
                    commit);
        } catch (FetchException unsigned) {
            throw FetchException.refused("has no good ssh signature by a signer listed in " + allowedSigners
                    + "; sign it (git commit -S), or add its signer to that file");
        }
    }

    /** Lists the commit's files below the configured path. */
    GitTreeListing tree(String commit, DistributionSettings.Git git) throws FetchException {
        List<String> arguments = new ArrayList<>(List.of(commit));
        git.path().ifPresent(path -> arguments.addAll(List.of("--", path)));
        String listing =
                runOnClone("git ls-tree", call, "ls-tree -r -l -z --full-tree", arguments.toArray(String[]::new));
        // The length is compared in bytes, because the output is cut in bytes: half as many characters may already fill
        // it.
        if (listing.getBytes(StandardCharsets.UTF_8).length >= Git.MAX_OUTPUT / 2) {
            throw FetchException.refused(
                    "has too many files; keep services.yaml in a directory of its own and set path in"
                            + " distribution.yaml");
        }
        GitTreeListing tree = GitTreeListing.of(listing);
        if (tree.entries().isEmpty()) {
            throw FetchException.refused("has no file"
                    + git.path().map(path -> " in '" + path + "'").orElse("")
                    + "; check 'path' in distribution.yaml");
        }
        return tree;
    }

    /** Exports the commit's files below the configured {@code path} into a directory, without creating any link. */
    void export(String commit, DistributionSettings.Git git, Path into) throws FetchException {
        Git.Call indexed =
                call.with("GIT_INDEX_FILE", directory.resolve("export.index").toString());
        runOnClone(
                "git read-tree",
                indexed,
                "read-tree",
                git.path().map(path -> commit + ":" + path).orElse(commit));
        runOnClone(
                "git checkout-index",
                indexed.with("GIT_WORK_TREE", into.toAbsolutePath().toString()),
                "checkout-index --all --force",
                "--prefix=" + into.toAbsolutePath() + "/");
    }

    /** Runs git's garbage collection, if enough objects have accumulated. */
    void collectGarbage() {
        try {
            runOnClone("git gc", call, "-c gc.auto=500 -c gc.autoDetach=false -c gc.pruneExpire=now gc --auto --quiet");
        } catch (FetchException later) {
            // The failure is ignored: a clone that is too broken to clean up also fails to fetch, and is then
            // recreated.
        }
    }

    /**
     * Runs git on the clone.
     *
     * @param command the command with options that contain no spaces
     * @param more further arguments, which may contain spaces
     */
    private String runOnClone(String what, Git.Call with, String command, String... more) throws FetchException {
        List<String> all = new ArrayList<>(List.of("--git-dir=" + directory.toAbsolutePath()));
        all.addAll(List.of(command.split(" ")));
        all.addAll(List.of(more));
        return git.run(what, with, all);
    }
}
