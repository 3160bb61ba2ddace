package org.bolabaden.outrider.apply.certificates;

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
import org.bolabaden.outrider.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;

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
            delivered.forEach(place -> load(place, now));
        }
        save();
    }

    /** Returns whether all of that file or directory could be read. */
    private boolean load(Path place, Instant now) {
        try {
            boolean whole = true;
            if (Files.isDirectory(place)) {
                for (Path file : DirectoryListing.of(place)) {
                    whole &= !file.toString().endsWith(".pem") || load(file, now);
                }
            } else if (Files.exists(place)) {
                List<CertificateWithKey> found =
                        PemBundleCodec.read(Files.readString(place, StandardCharsets.ISO_8859_1));
                found.forEach(one -> put(one, now));
                whole = !found.isEmpty();
            }
            return whole;
        } catch (IOException failed) {
            unreadable(place, FileErrorMessages.words(failed));
        } catch (UnusableCertificateException damaged) {
            unreadable(place, String.valueOf(damaged.getMessage()));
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

    List<CertificateMetadata> facts() {
        return all.stream().map(CertificateWithKey::facts).toList();
    }

    /** Returns whether the offered certificate would be accepted: it is for new names, or better than the one held. */
    synchronized boolean wants(CertificateMetadata offered, Instant now) {
        CertificateWithKey present = held.get(offered.names());
        return present == null
                ? held.size() < NodeCertificateInventory.MAX_HELD
                : CertificateRanking.at(now).compare(offered, present.facts()) > 0;
    }

    /** Takes the certificate if it beats the one that is held, and returns whether it did. */
    synchronized boolean take(CertificateWithKey certificate, Instant now) {
        if (!put(certificate, now)) {
            return false;
        }
        save();
        CertificateMetadata facts = certificate.facts();
        events.emit(Event.info("certificate_taken")
                .reason(facts.names() + ": valid until " + facts.notAfter() + ", " + facts.origin()));
        return true;
    }

    private synchronized boolean put(CertificateWithKey certificate, Instant now) {
        boolean desired = wants(certificate.facts(), now);
        if (desired) {
            held.put(certificate.facts().names(), certificate);
            unsaved.add(certificate.facts().names());
            all = List.copyOf(held.values());
        }
        return desired;
    }

    /** Drops all certificates that the predicate does not keep, and retries writes that have failed. */
    synchronized void retain(Predicate<CertificateMetadata> kept) {
        facts().stream().filter(kept.negate()).forEach(gone -> {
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
