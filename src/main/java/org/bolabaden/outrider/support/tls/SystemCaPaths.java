package org.bolabaden.outrider.support.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.secret.RegularFileReader;

/**
 * The places where a host keeps its root certificates: one bundle, and directories of single files. As in OpenSSL and
 * in Go, SSL_CERT_FILE replaces the bundle and SSL_CERT_DIR the directories.
 *
 * @param named true if the environment names a place
 */
record SystemCaPaths(Optional<Path> bundle, List<Path> directories, boolean named) {
    // These are the bundles of Debian and Arch, of Fedora until 43 and later, of openSUSE, and of Alpine.
    private static final List<String> BUNDLES = List.of(
            "etc/ssl/certs/ca-certificates.crt",
            "etc/pki/tls/certs/ca-bundle.crt",
            "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "etc/ssl/ca-bundle.pem",
            "etc/ssl/cert.pem");
    private static final List<String> DIRECTORIES = List.of("etc/ssl/certs", "etc/pki/tls/certs");
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /** Returns the places of the host that has this environment and this root directory. */
    static SystemCaPaths of(Map<String, String> environment, Path root) {
        Optional<String> file = variable(environment, "SSL_CERT_FILE");
        Optional<String> directories = variable(environment, "SSL_CERT_DIR");
        return new SystemCaPaths(
                file.map(Path::of)
                        .or(() -> BUNDLES.stream()
                                .map(root::resolve)
                                .filter(Files::isReadable)
                                .findFirst()),
                directories
                        .map(list -> Stream.of(list.split(":", -1))
                                .filter(one -> !one.isEmpty())
                                .map(Path::of))
                        .orElseGet(() -> DIRECTORIES.stream().map(root::resolve))
                        .toList(),
                file.isPresent() || directories.isPresent());
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns metadata that changes when the bundle is written, or a file enters or leaves a directory. */
    List<PemFiles.Stamp> stamps() {
        return Stream.concat(bundle.stream(), directories.stream())
                .flatMap(place -> stamp(place).stream())
                .toList();
    }

    private static Optional<PemFiles.Stamp> stamp(Path place) {
        try {
            BasicFileAttributes found = Files.readAttributes(place, BasicFileAttributes.class);
            return Optional.of(new PemFiles.Stamp(
                    found.lastModifiedTime(), found.size(), Objects.requireNonNullElse(found.fileKey(), "")));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    /**
     * Hands each certificate to the reader as DER. Unreadable files and damaged blocks are skipped, because one of them
     * must not cost the trust in all other roots.
     *
     * @return how many certificates there were
     */
    int read(Consumer<byte[]> reader) {
        int count = 0;
        for (Path file : files()) {
            String text = text(file);
            for (int at = text.indexOf(BEGIN); at >= 0; at = text.indexOf(BEGIN, at + 1)) {
                Optional<byte[]> der = decode(text, at + BEGIN.length());
                der.ifPresent(reader);
                count += der.isPresent() ? 1 : 0;
            }
        }
        return count;
    }

    /** Returns the files and directories that this user may not read. */
    List<Path> unreadable() {
        return Stream.concat(directories.stream().filter(Files::exists), files().stream())
                .filter(path -> !Files.isReadable(path))
                .toList();
    }

    /** Lists each file once, although distributions have several links to it. */
    private Set<Path> files() {
        List<Path> all = new ArrayList<>(bundle.stream().toList());
        directories.forEach(directory -> all.addAll(list(directory)));
        Set<Path> real = new LinkedHashSet<>();
        all.forEach(file -> target(file).ifPresent(real::add));
        return real;
    }

    private static List<Path> list(Path directory) {
        try {
            return DirectoryListing.of(directory);
        } catch (IOException absent) {
            return List.of();
        }
    }

    private static Optional<Path> target(Path file) {
        try {
            return Optional.of(file.toRealPath()).filter(Files::isRegularFile);
        } catch (IOException dangling) {
            return Optional.empty();
        }
    }

    private static String text(Path file) {
        try {
            return new String(RegularFileReader.bytes(file, MAX_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static Optional<byte[]> decode(String text, int from) {
        int end = text.indexOf("-----", from);
        try {
            return end < 0
                    ? Optional.empty()
                    : Optional.of(Base64.getMimeDecoder().decode(text.substring(from, end)));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }
}
