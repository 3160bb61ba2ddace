package org.bolabaden.outrider.oracle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads type descriptions out of a 64-bit Go executable. Go keeps them for reflection, also in a stripped program, and
 * Traefik decodes its files by them: so they are the reference of just that release. The offsets are those of Go's
 * package internal/abi.
 */
final class GoProgram {
    /** A field of a struct, with the address of its type. */
    record Field(String tag, long type) {}

    private static final int KIND = 23;
    private static final int ELEMENT = 48;
    private static final int FIELDS = 56;
    private static final int FIELD_SIZE = 24;
    private static final int LOADED_SEGMENT = 1;

    private final ByteBuffer bytes;
    private final long base;

    GoProgram(Path program) throws IOException {
        try (FileChannel file = FileChannel.open(program)) {
            bytes = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()).order(ByteOrder.LITTLE_ENDIAN);
        }
        int header = (int) bytes.getLong(32);
        while (bytes.getInt(header) != LOADED_SEGMENT) {
            header += bytes.getShort(54);
        }
        base = bytes.getLong(header + 16) - bytes.getLong(header + 8);
    }

    /** The struct whose first field has that name, and a tag that begins so. */
    long structBeginningWith(String field, String tag) {
        // A name is stored as a byte of flags, its length, its text, the tag's length and the tag.
        long name = base + indexOf(tag.getBytes(StandardCharsets.US_ASCII)) - field.length() - 3;
        return pointerTo(pointerTo(name)) - FIELDS;
    }

    /** A number of Go's reflect.Kind. */
    int kind(long type) {
        return bytes.get(at(type) + KIND) & 31;
    }

    /** What a pointer or a slice holds. */
    long element(long type) {
        return bytes.getLong(at(type) + ELEMENT);
    }

    List<Field> fields(long struct) {
        long first = bytes.getLong(at(struct) + FIELDS);
        return IntStream.range(0, (int) bytes.getLong(at(struct) + FIELDS + 8))
                .map(index -> at(first) + index * FIELD_SIZE)
                .mapToObj(field -> new Field(tag(at(bytes.getLong(field))), bytes.getLong(field + 8)))
                .toList();
    }

    private String tag(int name) {
        if ((bytes.get(name) & 2) == 0) {
            return "";
        }
        int place = name + 2 + bytes.get(name + 1);
        int length = bytes.get(place) & 127;
        if (bytes.get(place++) < 0) {
            length += bytes.get(place++) << 7;
        }
        return StandardCharsets.UTF_8.decode(bytes.slice(place, length)).toString();
    }

    private int indexOf(byte[] text) {
        ByteBuffer wanted = ByteBuffer.wrap(text).order(ByteOrder.LITTLE_ENDIAN);
        long beginning = wanted.getLong(0);
        for (int place = 0; place < bytes.limit() - text.length; place++) {
            if (bytes.getLong(place) == beginning
                    && bytes.slice(place, text.length).equals(wanted)) {
                return place;
            }
        }
        throw new IllegalStateException(
                "the program has no field with the tag " + new String(text, StandardCharsets.US_ASCII));
    }

    /** The last one: the table of relocations, which has the same numbers, comes before the types. */
    private long pointerTo(long address) {
        for (int place = (bytes.limit() - 8) & ~7; place >= 0; place -= 8) {
            if (bytes.getLong(place) == address) {
                return base + place;
            }
        }
        throw new IllegalStateException("nothing in the program points to " + Long.toHexString(address));
    }

    private int at(long address) {
        return (int) (address - base);
    }
}
