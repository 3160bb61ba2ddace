package org.bolabaden.outrider.config.distribution.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bolabaden.outrider.config.registry.RegistryVersion;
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
        ObjectNode root =
                JsonTrees.object().put("edition", bundle.version().toString()).put("source", bundle.source());
        bundle.ancestry().ancestors().stream().map(RegistryVersion::toString).forEach(root.putArray("ancestors")::add);
        bundle.ancestry().commanded().ifPresent(version -> root.put("commanded", version.toString()));
        root.put("guarded", bundle.ancestry().guarded());
        ObjectNode contents = root.putObject("files");
        bundle.contents()
                .forEach((name, bytes) -> contents.put(name, Base64.getEncoder().encodeToString(bytes)));
        ObjectNode readers = root.putObject("readers");
        bundle.readers().forEach((name, who) -> readers.put(name, who.word()));
        byte[] json = JsonTrees.bytes(root);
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
                return bundle(JsonTrees.parse(json));
            }
        } catch (IOException | IllegalArgumentException foreign) {
            throw new IOException(
                    "the data cannot be decoded: it is corrupt," + " or not a version of services.yaml", foreign);
        }
        throw new IOException(TOO_LARGE);
    }

    private static RegistryVersionBundle bundle(JsonNode root) {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        root.path("files")
                .forEachEntry(
                        (name, bytes) -> contents.put(name, Base64.getDecoder().decode(bytes.asText())));
        Map<String, RegistryFileReadPermission> readers = new TreeMap<>();
        root.path("readers")
                .forEachEntry((name, who) -> readers.put(
                        name,
                        LowerCaseEnum.of(RegistryFileReadPermission.values(), who.asText())
                                .orElse(RegistryFileReadPermission.OWNER)));
        readers.keySet().retainAll(contents.keySet());
        return new RegistryVersionBundle(
                RegistryVersion.parse(root.path("edition").asText()),
                new RegistryVersionAncestry(
                        root.path("ancestors")
                                .valueStream()
                                .limit(RegistryVersionAncestry.MAX_ANCESTORS)
                                .map(one -> RegistryVersion.parse(one.asText()))
                                .toList(),
                        RegistryVersion.read(root.path("commanded").asText()),
                        root.path("guarded").asBoolean()),
                root.path("source").asText(),
                contents,
                readers);
    }
}
