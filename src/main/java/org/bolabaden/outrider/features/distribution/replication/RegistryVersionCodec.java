package org.bolabaden.outrider.features.distribution.replication;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * Encodes {@link RegistryVersionBundle} as one text for the disk and for peers: JSON, compressed by gzip, in base64.
 */
final class RegistryVersionCodec {
    // The text must fit into a peer's response of 4 MiB, after sealing has added a third.
    private static final int MAX_TEXT = 3_000_000;
    private static final int MAX_UNPACKED = 16 * 1024 * 1024;
    private static final String TOO_LARGE =
            "services.yaml is too large to share between peers, expected at most 12 MB, and 2 MB after gzip;"
                    + " use method: git in distribution.yaml";

    private RegistryVersionCodec() {}

    /**
     * Encodes a version.
     *
     * @throws IOException if it is too large for a peer to accept
     */
    static String write(RegistryVersionBundle bundle) throws IOException {
        byte[] json = JsonRecordCodec.bytes(Stored.of(bundle), false);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(json);
        }
        String text = Base64.getEncoder().encodeToString(packed.toByteArray());
        if (json.length > MAX_UNPACKED || text.length() > MAX_TEXT) {
            throw new IOException(TOO_LARGE);
        }
        return text;
    }

    /**
     * Decodes a version.
     *
     * @throws IOException if the text is not one; the message quotes nothing from it
     */
    static RegistryVersionBundle read(String text) throws IOException {
        byte[] json;
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            json = in.readNBytes(MAX_UNPACKED + 1);
            if (json.length <= MAX_UNPACKED) {
                return JsonRecordCodec.read(JsonTrees.parse(json), Stored.class).toBundle();
            }
        } catch (IOException | IllegalArgumentException foreign) {
            throw new IOException(
                    "the data cannot be decoded: it is corrupt," + " or not a version of services.yaml", foreign);
        }
        throw new IOException(TOO_LARGE);
    }

    /** The JSON of a version, in which each file's content is in base64. Only a node of 0.8.0 reads {@code guarded}. */
    @RegisterForReflection
    private record Stored(
            String edition,
            String source,
            List<String> ancestors,
            Optional<String> commanded,
            boolean guarded,
            Map<String, String> files,
            Map<String, String> readers)
            implements JsonRecord {
        static Stored of(RegistryVersionBundle bundle) {
            RegistryVersionAncestry ancestry = bundle.ancestry();
            return new Stored(
                    bundle.version().toString(),
                    bundle.source(),
                    ancestry.ancestors().stream().map(RegistryVersion::toString).toList(),
                    ancestry.commanded().map(RegistryVersion::toString),
                    ancestry.isEdit(),
                    mapped(bundle.contents(), Base64.getEncoder()::encodeToString),
                    mapped(bundle.readers(), RegistryFileReadPermission::word));
        }

        RegistryVersionBundle toBundle() {
            Map<String, RegistryFileReadPermission> permissions = mapped(
                    readers,
                    who -> LowerCaseEnum.of(RegistryFileReadPermission.values(), who)
                            .orElse(RegistryFileReadPermission.OWNER));
            permissions.keySet().retainAll(files.keySet());
            return new RegistryVersionBundle(
                    RegistryVersion.parse(edition),
                    new RegistryVersionAncestry(
                            ancestors.stream()
                                    .limit(RegistryVersionAncestry.MAX_ANCESTORS)
                                    .map(RegistryVersion::parse)
                                    .toList(),
                            commanded.flatMap(RegistryVersion::read)),
                    source,
                    mapped(files, Base64.getDecoder()::decode),
                    permissions);
        }

        private static <A, B> SortedMap<String, B> mapped(Map<String, A> byName, Function<A, B> value) {
            SortedMap<String, B> all = new TreeMap<>();
            byName.forEach((name, one) -> all.put(name, value.apply(one)));
            return all;
        }
    }
}
