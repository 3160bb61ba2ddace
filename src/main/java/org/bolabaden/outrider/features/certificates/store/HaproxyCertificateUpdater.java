package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.features.outputs.proxyfiles.HaproxyCertificateDirectory;

/**
 * Makes a running HAProxy serve the certificates of its directory, without a reload. It compares before it changes, so
 * it is safe to repeat.
 */
final class HaproxyCertificateUpdater {
    // Base64 is removed from error messages, because HAProxy may echo a line of a key that it takes for a command.
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]{16,}");

    private final RuntimeSocket socket;
    private final Path directory;

    HaproxyCertificateUpdater(RuntimeSocket socket, Path directory) {
        this.socket = socket;
        this.directory = directory;
    }

    /**
     * Updates HAProxy's certificates. It does nothing while HAProxy's configuration does not name the directory;
     * HAProxy reads the directory when it loads one that does.
     */
    void follow(List<CertificateWithKey> certificates) throws IOException {
        if (!lines("show ssl crt-list").contains(directory.toString())) {
            return;
        }
        List<String> loaded = lines("show ssl cert");
        List<String> bound = lines("show ssl crt-list " + word(directory));
        String ours = directory.resolve(HaproxyCertificateDirectory.PREFIX).toString();
        for (String line : loaded) {
            if (line.startsWith("*" + ours)) {
                socket.request("abort ssl cert " + word(line.substring(1)));
            }
        }
        Set<String> unwanted = new TreeSet<>(loaded);
        unwanted.removeIf(file -> !file.startsWith(ours));
        for (CertificateWithKey certificate : certificates) {
            String file = directory
                    .resolve(PemBundleCodec.fileName(certificate.metadata().names()))
                    .toString();
            unwanted.remove(file);
            put(certificate, word(file), loaded.contains(file), bound.contains(file));
        }
        for (String file : unwanted) {
            if (bound.contains(file)) {
                expect("deleted", "del ssl crt-list " + word(directory) + " " + word(file));
            }
            expect("deleted", "del ssl cert " + word(file));
        }
    }

    private void put(CertificateWithKey certificate, String file, boolean loaded, boolean bound) throws IOException {
        if (!loaded) {
            expect("New empty certificate store", "new ssl cert " + file);
        }
        if (!loaded || !isSame(certificate, lines("show ssl cert " + file))) {
            expect("Transaction", "set ssl cert " + file + " <<\n" + certificate.chainPem() + certificate.keyPem());
            expect("Success!", "commit ssl cert " + file);
        }
        if (!bound) {
            expect("Success!", "add ssl crt-list " + word(directory) + " " + file);
        }
    }

    /** Compares certificates by SHA-1, the only fingerprint that HAProxy shows. */
    private static boolean isSame(CertificateWithKey certificate, List<String> shown) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1")
                    .digest(certificate.chain().getFirst().getEncoded());
            return shown.contains("SHA1 FingerPrint: "
                            + HexFormat.of().withUpperCase().formatHex(hash))
                    && shown.stream()
                                    .filter(line -> line.startsWith("Chain Subject:"))
                                    .count()
                            == certificate.metadata().issuers();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has SHA-1", impossible);
        }
    }

    private void expect(String success, String command) throws IOException {
        String response = socket.request(command);
        if (!response.contains(success)) {
            String shown = command.contains("\n") ? BASE64.matcher(response).replaceAll("…") : response;
            throw new IOException("HAProxy answered '" + shown.strip() + "' to '"
                    + command.lines().findFirst().orElse("") + "'");
        }
    }

    private List<String> lines(String request) throws IOException {
        String response = socket.request(request);
        if (response.startsWith("Permission denied") || response.startsWith("Unknown command")) {
            throw new IOException("HAProxy refuses '" + request + "' on " + socket);
        }
        return response.lines().map(String::strip).toList();
    }

    private static String word(Object path) {
        return path.toString().replaceAll("[\\\\ ;]", "\\\\$0");
    }
}
