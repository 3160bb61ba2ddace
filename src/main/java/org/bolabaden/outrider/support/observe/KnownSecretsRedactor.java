package org.bolabaden.outrider.support.observe;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The secrets that this process has read, so that none appears in its output. A server that is sent a secret may repeat
 * it, whole or in part, in an error, a certificate or a page, and messages are built in a hundred places.
 * {@link PrintableText} hides the secrets.
 *
 * <p>A whole secret is hidden, and so are any eight consecutive characters of one that look random. Of
 * {@code redis-main-7Qx9} that is the end, since the rest may be a service's name. Secrets are also found in base64, in
 * URL or JSON encoding, and in upper case.
 *
 * <p>This is the only process-wide state in this package, because a secret that one stage reads must be kept out of the
 * output of all. The class is thread-safe.
 */
public final class KnownSecretsRedactor {
    /** The secrets of the whole process. */
    public static final KnownSecretsRedactor ALL = new KnownSecretsRedactor();

    static final String HIDDEN = "…";
    static final int PART = 8;

    private static final int MIN_LENGTH = 4;
    private static final int MAX_LENGTH = 1_024;
    // The number of secrets kept, enough for a password that changes daily for three months.
    private static final int MAX_SECRETS = 100;
    private static final int MAX_WORD = 16;
    private static final int MARKS = 1 << 16;
    private static final Set<String> OWN_WORDS = Set.of("password", "outrider", "sentinel", "services", "registry");
    private static final Pattern URL = Pattern.compile("https?://(?:([^/@\\s]*)@)?[^/?#\\s]*([^\\s]*)");
    private static final Pattern PIECE = Pattern.compile("[^/?&=:#]{4,}");

    private volatile Index known = new Index(Map.of());

    KnownSecretsRedactor() {}

    /** Hides the secret in all output from now on. Of a URL, the user, path and query are secret, but not the host. */
    public void add(String secret) {
        String text = secret.strip();
        if (text.length() < MIN_LENGTH
                || text.length() > MAX_LENGTH
                || known.secrets().containsKey(text)
                || isWord(text)) {
            return;
        }
        synchronized (this) {
            Map<String, Set<String>> next = new LinkedHashMap<>(known.secrets());
            if (next.size() >= MAX_SECRETS) {
                next.remove(next.keySet().iterator().next());
            }
            Set<String> forms = new HashSet<>();
            pieces(text).forEach(piece -> forms.addAll(forms(piece)));
            next.put(text, forms);
            known = new Index(next);
        }
    }

    /**
     * A short or common word is not treated as a secret: it protects nothing, and hiding it would garble many messages.
     */
    private static boolean isWord(String text) {
        return text.chars().allMatch(Character::isLetter)
                && (text.length() < PART || OWN_WORDS.contains(text.toLowerCase(Locale.ROOT)));
    }

    private static Stream<String> pieces(String secret) {
        Matcher url = URL.matcher(secret);
        if (!url.matches()) {
            return Stream.of(secret);
        }
        return Stream.of(Optional.ofNullable(url.group(1)).orElse(""), url.group(2))
                .flatMap(part -> PIECE.matcher(part).results().map(MatchResult::group))
                // Plain short parts of a URL, such as "webhooks", are not secret.
                .filter(piece -> piece.chars().anyMatch(Character::isDigit) || piece.length() >= MAX_WORD);
    }

    /** Returns the encodings in which the secret may appear, in lower case. */
    private static Set<String> forms(String secret) {
        Set<String> forms = new HashSet<>(List.of(
                secret,
                URLEncoder.encode(secret, StandardCharsets.UTF_8),
                URLEncoder.encode(secret, StandardCharsets.UTF_8).replace("+", "%20"),
                secret.replace("\\", "\\\\").replace("\"", "\\\"")));
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        // After a prefix such as "user:", the secret may begin at any of the three bytes of a base64 group.
        for (int before = 0; before < 3; before++) {
            byte[] shifted = new byte[before + bytes.length];
            System.arraycopy(bytes, 0, shifted, before, bytes.length);
            int whole = shifted.length - shifted.length % 3;
            String text = Base64.getEncoder().encodeToString(Arrays.copyOf(shifted, whole));
            String own = text.substring(Math.min(text.length(), before == 0 ? 0 : before + 1));
            if (own.length() >= PART) {
                forms.add(own);
                forms.add(own.replace('+', '-').replace('/', '_'));
            }
        }
        Set<String> small = new HashSet<>();
        forms.forEach(form -> small.add(form.toLowerCase(Locale.ROOT)));
        return small;
    }

    /** The text with an ellipsis in the place of each secret. */
    String without(String text) {
        Index now = known;
        return now.secrets().isEmpty() || text.length() < MIN_LENGTH ? text : now.without(text);
    }

    /** An immutable index of the secrets to search for. */
    private static final class Index {
        private final Map<String, Set<String>> secrets;
        private final Set<String> whole = new HashSet<>();
        private final Set<String> parts = new HashSet<>();
        // A quick filter on four characters, which rules out most texts without a full search.
        private final BitSet marks = new BitSet(MARKS);

        private Index(Map<String, Set<String>> secrets) {
            this.secrets = secrets;
            secrets.values()
                    .forEach(forms -> forms.forEach(form -> {
                        whole.add(form);
                        marks.set(mark(form, 0));
                        for (int at = 0; at + PART <= form.length(); at++) {
                            String part = form.substring(at, at + PART);
                            if (looksMadeUp(part)) {
                                parts.add(part);
                                marks.set(mark(part, 0));
                            }
                        }
                    }));
        }

        private Map<String, Set<String>> secrets() {
            return secrets;
        }

        // A part looks random if it mixes digits and letters, which names rarely do.
        private static boolean looksMadeUp(String part) {
            boolean digit = false;
            boolean letter = false;
            for (int at = 0; at < part.length(); at++) {
                digit |= Character.isDigit(part.charAt(at));
                letter |= Character.isLetter(part.charAt(at));
            }
            return digit && letter;
        }

        /** Hashes the four characters at the given position. */
        private static int mark(String text, int at) {
            int hash = 0;
            for (int i = at; i < at + MIN_LENGTH; i++) {
                hash = hash * 31 + text.charAt(i);
            }
            return (hash ^ (hash >>> 16)) & (MARKS - 1);
        }

        private String without(String text) {
            String small = text.toLowerCase(Locale.ROOT);
            if (small.length() != text.length()) {
                // A few capitals change length in lower case, which would shift the positions. Such a text is shown in
                // lower case.
                return without(small);
            }
            BitSet hidden = new BitSet();
            for (int at = 0; at + MIN_LENGTH <= small.length(); at++) {
                int length = marks.get(mark(small, at)) ? found(small, at) : 0;
                if (length > 0) {
                    hidden.set(at, at + length);
                }
            }
            return hidden.isEmpty() ? text : cut(text, hidden);
        }

        private int found(String text, int at) {
            int length = at + PART <= text.length() && parts.contains(text.substring(at, at + PART)) ? PART : 0;
            for (String form : whole) {
                if (form.length() > length
                        && text.startsWith(form, at)
                        && (form.length() >= PART || standsAlone(text, at, form))) {
                    length = form.length();
                }
            }
            return length;
        }

        // A short secret counts only as a whole word, so that "test" is not hidden inside "latest".
        private static boolean standsAlone(String text, int at, String form) {
            int end = at + form.length();
            return (at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1)))
                    && (end == text.length() || !Character.isLetterOrDigit(text.charAt(end)));
        }

        private static String cut(String text, BitSet hidden) {
            StringBuilder shown = new StringBuilder(text.length());
            int at = 0;
            for (int from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(at)) {
                shown.append(text, at, from).append(HIDDEN);
                at = hidden.nextClearBit(from);
            }
            return shown.append(text, at, text.length()).toString();
        }
    }
}
