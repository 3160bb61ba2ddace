package org.bolabaden.outrider.features.distribution.git;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.OwnerOnlyPermissions;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * The directories with the files of commits: {@code exports/COMMIT-SOURCE}, and the link {@code current} to the one in
 * use. A directory is complete and flushed to disk before the link points to it.
 */
final class GitCheckoutDirectories {
    private static final String UNFINISHED = ".unfinished";

    private final Path home;
    private final Path all;
    private final Path current;

    GitCheckoutDirectories(Path home) {
        this.home = home;
        this.all = home.resolve("exports");
        this.current = home.resolve("current");
    }

    /** The current checkout: its commit, where it was pulled from, and since when it is current. */
    record Present(String commit, String source, Instant since) {
        /** Returns whether this checkout is the given commit, pulled with these settings. */
        boolean is(String other, DistributionSettings.Git git) {
            return commit.equals(other) && isOf(git);
        }

        /** Returns whether this checkout came from the source that these settings name. */
        boolean isOf(DistributionSettings.Git git) {
            return source.equals(sourceOf(git));
        }
    }

    /** Returns the current checkout, or empty if nothing has been fetched yet. */
    Optional<Present> present() {
        try {
            String name = current.toRealPath().getFileName().toString();
            int dash = name.indexOf('-');
            Instant since = Files.getLastModifiedTime(current, LinkOption.NOFOLLOW_LINKS)
                    .toInstant();
            return dash < 0
                    ? Optional.empty()
                    : Optional.of(new Present(name.substring(0, dash), name.substring(dash + 1), since));
        } catch (IOException nothing) {
            return Optional.empty();
        }
    }

    /** Creates an empty directory for a commit's files. */
    Path begin() throws IOException {
        DurableDirectory.makePrivate(all);
        Path next = all.resolve(UNFINISHED);
        DirectoryListing.delete(next);
        return Files.createDirectory(next, DurableDirectory.PRIVATE);
    }

    /**
     * Makes the written directory the current checkout of the commit. Of the older checkouts, only the previous one is
     * kept.
     */
    void commit(Path written, String commit, DistributionSettings.Git git) throws IOException {
        // Make the files private, because git creates them according to the umask.
        OwnerOnlyPermissions.closeTree(written);
        flush(written);
        Path target = all.resolve(commit + "-" + sourceOf(git));
        DirectoryListing.delete(target);
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
        DurableDirectory.flush(all);
        Optional<Path> before = before();
        Path link = home.resolve(".current.new");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, home.relativize(target));
        Files.move(link, current, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        DurableDirectory.flush(home);
        forget(target, before.orElse(target));
    }

    private Optional<Path> before() {
        try {
            return Optional.of(all.resolve(current.toRealPath().getFileName()));
        } catch (IOException nothing) {
            return Optional.empty();
        }
    }

    private void forget(Path present, Path before) throws IOException {
        for (Path old : DirectoryListing.of(all)) {
            if (!old.equals(present) && !old.equals(before)) {
                DirectoryListing.delete(old);
            }
        }
    }

    /**
     * Hashes the repository, branch, path and signers file, so that a change of any of them gives a new checkout even
     * for the same commit.
     */
    private static String sourceOf(DistributionSettings.Git git) {
        String all = String.join(
                "\n",
                git.repo(),
                git.branch(),
                git.path().orElse(""),
                git.allowedSignersFile().map(Path::toString).orElse(""));
        return HexFormat.of().formatHex(Sha256.digest().digest(all.getBytes(StandardCharsets.UTF_8)), 0, 4);
    }

    private static void flush(Path directory) throws IOException {
        for (Path each : DirectoryListing.tree(directory)) {
            if (Files.isDirectory(each)) {
                DurableDirectory.flush(each);
            } else {
                try (FileChannel written = FileChannel.open(each, StandardOpenOption.READ)) {
                    written.force(true);
                }
            }
        }
    }
}
