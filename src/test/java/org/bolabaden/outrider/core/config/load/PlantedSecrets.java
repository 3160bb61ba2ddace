package org.bolabaden.outrider.core.config.load;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Secrets of the shapes that people have, and the places into which a slip of the hand pastes them. */
final class PlantedSecrets {
    private static final int TELLING = 6;
    private static final List<String> WORDS = List.of(
            "gravel", "otter", "pewter", "quartz", "saddle", "thimble", "walrus", "zephyr", "bramble", "cobalt");
    private static final Pattern VALUE = Pattern.compile("(?m)(?<=: ).+$");
    private static final Pattern KEY = Pattern.compile("[\\w.-]+(?=:)");
    private static final Pattern WORD = Pattern.compile("[\\w./-]+");

    private final Random random;

    PlantedSecrets(long seed) {
        this.random = new Random(seed);
    }

    /**
     * A planted secret.
     *
     * @param written the text as it is pasted
     * @param hidden the part that must not appear in any output
     */
    record Secret(String written, String hidden) {
        /** Six successive characters of it that the text has; empty: none. */
        List<String> shownIn(String text) {
            return hidden.lines()
                    .flatMap(line -> IntStream.rangeClosed(0, line.length() - TELLING)
                            .mapToObj(at -> line.substring(at, at + TELLING)))
                    .filter(text::contains)
                    .toList();
        }
    }

    Secret next() {
        String hex = text("0123456789abcdef", 32);
        byte[] bytes = new byte[24 + random.nextInt(24)];
        random.nextBytes(bytes);
        String base64 = Base64.getEncoder().encodeToString(bytes);
        String token = text("0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", 36);
        String words = word() + " " + word() + " " + word() + " " + word();
        return switch (random.nextInt(9)) {
            case 0 -> whole(hex);
            case 1 -> whole(base64);
            case 2 -> whole("ghp_" + token);
            case 3 -> whole(capital(word()) + random.nextInt(100) + capital(word()) + random.nextInt(10) + word());
            case 4 -> whole(words);
            case 5 -> whole("CF_API_TOKEN=" + token + "\nCF_ZONE_ID=" + hex);
            case 6 -> whole("REDIS_PASSWORD='" + words + "'");
            case 7 -> {
                String body = base64 + "\n" + hex;
                yield new Secret("-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----", body);
            }
            default -> new Secret("{\"type\": \"account\", \"private_key\": \"" + token + "\"}", token);
        };
    }

    /** The text with the secret somewhere in it, or nothing but the secret. */
    String into(String text, Secret secret) {
        String pasted = random.nextInt(3) == 0 ? "\"" + secret.written().replace("\"", "") + "\"" : secret.written();
        return switch (random.nextInt(8)) {
            case 0 -> pasted + "\n";
            case 1, 2 -> instead(VALUE, text, pasted);
            case 3 -> instead(KEY, text, pasted);
            case 4 -> instead(WORD, text, pasted);
            case 5 -> line(text, "- " + pasted);
            case 6 -> line(text, pasted);
            default -> {
                int at = random.nextInt(text.length());
                yield text.substring(0, at) + pasted + text.substring(at);
            }
        };
    }

    private String instead(Pattern of, String text, String pasted) {
        List<MatchResult> places = of.matcher(text).results().toList();
        MatchResult place = places.get(random.nextInt(places.size()));
        return text.substring(0, place.start()) + pasted + text.substring(place.end());
    }

    private String line(String text, String pasted) {
        List<String> lines = text.lines().toList();
        int at = random.nextInt(lines.size() + 1);
        return String.join("\n", lines.subList(0, at))
                + "\n"
                + pasted.indent(random.nextInt(9))
                + String.join("\n", lines.subList(at, lines.size()))
                + "\n";
    }

    private static Secret whole(String text) {
        return new Secret(text, text);
    }

    private String text(String of, int length) {
        byte[] text = new byte[length];
        for (int i = 0; i < length; i++) {
            text[i] = (byte) of.charAt(random.nextInt(of.length()));
        }
        return new String(text, StandardCharsets.US_ASCII);
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
