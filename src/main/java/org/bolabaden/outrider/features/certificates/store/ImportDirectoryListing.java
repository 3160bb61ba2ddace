package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileErrorMessages;

/**
 * The files below a directory, with their metadata but not their content. Links are followed, because certbot and
 * Kubernetes use them.
 *
 * @param unreadable why each of these paths cannot be listed or read
 */
record ImportDirectoryListing(SortedMap<Path, Stamp> stamps, Map<Path, String> unreadable) {
    private static final int MAX_DEPTH = 4;
    private static final int MAX_ENTRIES = 10_000;

    // Hidden files, logs, and the copies that editors and careful users leave are not read.
    private static final Pattern IGNORED =
            Pattern.compile("(?is)\\..*|.*(~|\\.(bak|backup|old|orig|disabled|tmp|next|swp|log))");
    // These directories are skipped: lego and certbot keep account keys and earlier certificates in them.
    private static final Set<String> SKIPPED = Set.of("accounts", "archive", "archives", "csr", ".git");

    /** A file's metadata, which changes when the file is written, replaced or given other permissions. */
    record Stamp(Map<String, Object> attributes) {}

    static ImportDirectoryListing in(Path directory) {
        ImportDirectoryListing all = new ImportDirectoryListing(new TreeMap<>(), new TreeMap<>());
        Deque<Path> open = new ArrayDeque<>(List.of(directory));
        for (int entries = 0; !open.isEmpty(); ) {
            Path next = open.remove();
            List<Path> children = all.list(next);
            entries += children.size();
            if (entries > MAX_ENTRIES) {
                all.unreadable.put(directory, "it holds more than " + MAX_ENTRIES + " files");
                break;
            }
            boolean deeper = next.getNameCount() - directory.getNameCount() < MAX_DEPTH;
            for (Path child : children) {
                String name = String.valueOf(child.getFileName());
                if (!Files.isDirectory(child)) {
                    all.stamp(child, name);
                } else if (!SKIPPED.contains(name) && !name.startsWith("..")) {
                    if (deeper) {
                        open.add(child);
                    } else {
                        all.tooDeep(child);
                    }
                }
            }
        }
        return all;
    }

    /**
     * Returns these files without those whose names say nothing of certificates. Such a file may change all the time,
     * and must not keep the others from being read.
     */
    ImportDirectoryListing expected() {
        SortedMap<Path, Stamp> kept = new TreeMap<>(stamps);
        kept.keySet().removeIf(file -> !CertificateFileParser.isExpected(file));
        return new ImportDirectoryListing(kept, unreadable);
    }

    /** Reports a directory that is not entered. One with keys alone is the account of an ACME client. */
    private void tooDeep(Path directory) {
        if (list(directory).stream()
                .anyMatch(file -> Files.isDirectory(file)
                        || (CertificateFileParser.isExpected(file)
                                && !file.toString().endsWith(".key")))) {
            unreadable.put(directory, "it is nested more than " + MAX_DEPTH + " directories deep; move it up");
        }
    }

    private List<Path> list(Path directory) {
        try {
            return DirectoryListing.of(directory);
        } catch (IOException failed) {
            unreadable.put(directory, FileErrorMessages.describe(failed));
            return List.of();
        }
    }

    private void stamp(Path file, String name) {
        try {
            if (!IGNORED.matcher(name).matches()) {
                stamps.put(file, new Stamp(Files.readAttributes(file, "unix:ino,size,ctime,mode")));
            }
        } catch (IOException failed) {
            if (CertificateFileParser.isExpected(file)) {
                unreadable.put(
                        file, FileErrorMessages.describe(failed) + " (if this is a symbolic link, check its target)");
            }
        }
    }
}
