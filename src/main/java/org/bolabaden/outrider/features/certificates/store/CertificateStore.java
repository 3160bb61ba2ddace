package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.FileErrorMessages;

/**
 * This node's one certificate for each set of names, in memory and in the state directory. The class is thread-safe.
 */
final class CertificateStore {

    private final Path directory;
    private final EventSink events;
    private final FailureReportingStateWriter disk;
    private final SortedMap<CertificateNames, CertificateWithKey> held = new TreeMap<>();
    private final Set<CertificateNames> unsaved = new TreeSet<>();
    private volatile List<CertificateWithKey> all = List.of();

    /**
     * Reads the saved certificates from disk.
     *
     * @param delivered the proxies' files; they are read if the state directory was lost or damaged, so that a start
     *     loses no certificate
     */
    CertificateStore(Path stateDirectory, List<Path> delivered, EventSink events, Instant now) {
        this.directory = stateDirectory.resolve("certificates").resolve("held");
        this.events = events;
        this.disk = new FailureReportingStateWriter(
                events, "after a restart, certificates would have to be fetched or requested again");
        boolean whole = Files.isDirectory(directory) && load(directory, now);
        unsaved.clear();
        if (!whole) {
            delivered.forEach(path -> load(path, now));
        }
        save();
    }

    /** Returns whether all of that file or directory could be read. */
    private boolean load(Path path, Instant now) {
        try {
            boolean whole = true;
            if (Files.isDirectory(path)) {
                for (Path file : DirectoryListing.of(path)) {
                    whole &= !file.toString().endsWith(".pem") || load(file, now);
                }
            } else if (Files.exists(path)) {
                List<CertificateWithKey> found =
                        PemBundleCodec.read(Files.readString(path, StandardCharsets.ISO_8859_1));
                found.forEach(certificate -> put(certificate, now));
                whole = !found.isEmpty();
            }
            return whole;
        } catch (IOException failed) {
            unreadable(path, FileErrorMessages.describe(failed));
        } catch (UnusableCertificateException damaged) {
            unreadable(path, String.valueOf(damaged.getMessage()));
        }
        return false;
    }

    private void unreadable(Path file, String why) {
        events.emit(Event.warn("state_unreadable")
                .reason(file + ": " + why + "; Outrider restores the certificate from a proxy's file or from a peer"));
    }

    /** Returns all certificates, sorted by their names. */
    List<CertificateWithKey> all() {
        return all;
    }

    List<CertificateMetadata> metadata() {
        return all.stream().map(CertificateWithKey::metadata).toList();
    }

    /** Returns whether the offered certificate would be accepted: it is for new names, or better than the one held. */
    synchronized boolean wouldAccept(CertificateMetadata offered, Instant now) {
        CertificateWithKey present = held.get(offered.names());
        return present == null
                ? held.size() < NodeCertificateInventory.MAX_HELD
                : CertificateRanking.at(now).compare(offered, present.metadata()) > 0;
    }

    /** Takes the certificate if it beats the one that is held, and returns whether it did. */
    synchronized boolean take(CertificateWithKey certificate, Instant now) {
        if (!put(certificate, now)) {
            return false;
        }
        save();
        CertificateMetadata metadata = certificate.metadata();
        events.emit(Event.info("certificate_taken")
                .reason(metadata.names() + ": valid until " + metadata.notAfter() + ", " + metadata.origin()));
        return true;
    }

    private synchronized boolean put(CertificateWithKey certificate, Instant now) {
        boolean accepted = wouldAccept(certificate.metadata(), now);
        if (accepted) {
            held.put(certificate.metadata().names(), certificate);
            unsaved.add(certificate.metadata().names());
            all = List.copyOf(held.values());
        }
        return accepted;
    }

    /** Drops all certificates that the predicate does not keep, and retries writes that have failed. */
    synchronized void retain(Predicate<CertificateMetadata> kept) {
        metadata().stream().filter(kept.negate()).forEach(gone -> {
            held.remove(gone.names());
            unsaved.add(gone.names());
            all = List.copyOf(held.values());
        });
        save();
    }

    private synchronized void save() {
        if (!unsaved.isEmpty() && disk.write(this::writeUnsaved)) {
            unsaved.clear();
        }
    }

    private void writeUnsaved() throws IOException {
        DurableDirectory.makePrivate(directory);
        for (CertificateNames names : unsaved) {
            Path file = directory.resolve(PemBundleCodec.fileName(names));
            CertificateWithKey certificate = held.get(names);
            if (certificate == null) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.replace(file, PemBundleCodec.write(certificate).getBytes(StandardCharsets.US_ASCII));
            }
        }
    }
}
