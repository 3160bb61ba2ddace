package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates secrets and searches output for them. Eight consecutive characters count as a leak, in either case or in
 * base64 at any offset. Secrets have only letters and digits, so URL and JSON escaping do not change them.
 */
final class PlantedSecrets {
    private static final int PART = 8;
    private static final int PAIRS = 9;

    private final Map<String, String> planted = new LinkedHashMap<>();
    private final Map<String, String> parts = new HashMap<>();

    /** The secret of that place: a new one, or the one that was planted there before. */
    synchronized String plant(String place) {
        return planted.computeIfAbsent(place, fresh -> {
            Random random = new Random(fresh.hashCode());
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < PAIRS; i++) {
                text.append((char) ((i % 2 == 0 ? 'a' : 'A') + random.nextInt(26)))
                        .append(random.nextInt(10));
            }
            remember(text.toString(), place);
            return text.toString();
        });
    }

    private void remember(String secret, String place) {
        index(secret, place);
        byte[] bytes = secret.getBytes(StandardCharsets.US_ASCII);
        for (int before = 0; before < 3; before++) {
            byte[] behind = new byte[before + bytes.length];
            System.arraycopy(bytes, 0, behind, before, bytes.length);
            byte[] whole = Arrays.copyOf(behind, behind.length - behind.length % 3);
            index(Base64.getEncoder().encodeToString(whole).substring(before == 0 ? 0 : before + 1), place);
        }
    }

    private void index(String text, String place) {
        String small = text.toLowerCase(Locale.ROOT);
        for (int at = 0; at + PART <= small.length(); at++) {
            parts.put(small.substring(at, at + PART), place);
        }
    }

    /**
     * Returns {@code PLACE in TEXT} for each secret found: where it was planted, and the name of the text that has it.
     */
    synchronized Set<String> foundIn(Map<String, String> texts) {
        Set<String> found = new TreeSet<>();
        texts.forEach((name, text) -> {
            String small = text.toLowerCase(Locale.ROOT);
            for (int at = 0; at + PART <= small.length(); at++) {
                String place = parts.get(small.substring(at, at + PART));
                if (place != null) {
                    found.add(place + " in " + name);
                }
            }
        });
        return found;
    }

    /** Writes the non-secret prefix {@code before} and the named secret to a file of that name, with mode 600. */
    void file(Path directory, String name, String before) {
        file(directory.resolve(name), before + plant(name) + "\n");
    }

    static void file(Path file, String text) {
        try {
            Files.writeString(file, text);
            Files.setPosixFilePermissions(file, java.nio.file.attribute.PosixFilePermissions.fromString("rw-------"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
