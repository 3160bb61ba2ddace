package org.bolabaden.outrider.features.fleet.traefik.model;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** The escapes in Go's double quotes, by which a rule may spell any character. Pure. */
final class GoEscapes {
    /** One escape, or a run of escaped bytes, since several of them make one character. */
    static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:[abfnrtv\\\\\"]|u\\p{XDigit}{4}|U00\\p{XDigit}{6})|(?:\\\\x\\p{XDigit}{2}|\\\\[0-3][0-7]{2})++");

    private static final String LETTERS = "abfnrtv\\\"";
    private static final String MEANINGS = "\007\b\f\n\r\t\013\\\"";
    private static final int BYTE_LENGTH = 4;

    private GoEscapes() {}

    /** Returns the text that a match of {@link #ESCAPE} stands for; empty if it is none in Unicode. */
    static Optional<String> decoded(String escape) {
        int letter = LETTERS.indexOf(escape.charAt(1));
        if (letter >= 0) {
            return Optional.of(MEANINGS.substring(letter, letter + 1));
        }
        if (Character.toLowerCase(escape.charAt(1)) == 'u') {
            return Optional.of(Integer.parseInt(escape.substring(2), 16))
                    .filter(Character::isValidCodePoint)
                    .map(point -> Character.toString(point.intValue()));
        }
        return ofBytes(escape);
    }

    private static Optional<String> ofBytes(String escapes) {
        ByteBuffer bytes = ByteBuffer.allocate(escapes.length() / BYTE_LENGTH);
        for (int at = 0; at < escapes.length(); at += BYTE_LENGTH) {
            boolean hex = escapes.charAt(at + 1) == 'x';
            bytes.put((byte) Integer.parseInt(escapes, at + (hex ? 2 : 1), at + BYTE_LENGTH, hex ? 16 : 8));
        }
        try {
            return Optional.of(
                    StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString());
        } catch (CharacterCodingException notText) {
            return Optional.empty();
        }
    }
}
