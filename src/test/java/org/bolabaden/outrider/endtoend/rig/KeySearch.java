package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.bolabaden.outrider.support.files.DirectoryListing;

/** Looks for private keys in texts and files: as PEM in any of the forms that hold them, and in base64 or hex. */
public final class KeySearch {
    private static final int PART = 20;

    private final Set<String> fragments = new HashSet<>();

    /** Of SEC1 keys on P-256, whose secret is the 32 bytes after the first seven. */
    public KeySearch(List<TestAuthority.Issued> issued) {
        for (TestAuthority.Issued one : issued) {
            byte[] secret = secret(one);
            fragments.add(HexFormat.of().formatHex(secret, 0, PART));
            // In a longer text the secret may begin at any of the three bytes that four characters stand for.
            for (int skipped = 0; skipped < 3; skipped++) {
                fragments.add(
                        Base64.getEncoder().encodeToString(Arrays.copyOfRange(secret, skipped, skipped + PART + 1)));
            }
        }
    }

    public static byte[] secret(TestAuthority.Issued issued) {
        String sec1 = issued.key()
                .substring(issued.key().indexOf("-----BEGIN EC PRIVATE"))
                .replaceAll("-----.*-----", "");
        return Arrays.copyOfRange(Base64.getMimeDecoder().decode(sec1), 7, 39);
    }

    /** The names of the texts that hold one of the keys. */
    public Set<String> in(Map<String, String> texts) {
        return texts.entrySet().stream()
                .filter(text -> fragments.stream().anyMatch(text.getValue().replaceAll("\\s|\\\\n", "")::contains))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** All files below a directory, by their paths from there. */
    public static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> all = new TreeMap<>();
        for (Path file : DirectoryListing.tree(directory)) {
            try {
                if (Files.isRegularFile(file)) {
                    all.put(directory.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            } catch (NoSuchFileException replaced) {
                // A file that was being written.
            }
        }
        return all;
    }
}
