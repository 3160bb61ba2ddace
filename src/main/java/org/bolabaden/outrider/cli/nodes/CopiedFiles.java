package org.bolabaden.outrider.cli.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A directory into which the scripts have copied files. Each character of a name or a text stands for one byte. Names
 * go through URIs, because a container's locale is C, in which Java loses each character beyond ASCII.
 */
record CopiedFiles(Path directory) {
    CopiedFiles below(String name) {
        return new CopiedFiles(directory.resolve(name));
    }

    /** Returns the text of each file by its path. */
    Map<String, String> read() throws IOException {
        Map<String, String> texts = new HashMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = directory.toUri().relativize(file.toUri()).getRawPath();
                texts.put(URLDecoder.decode(name.replace("+", "%2B"), ISO_8859_1), Files.readString(file, ISO_8859_1));
            }
        }
        return texts;
    }

    String read(String file) throws IOException {
        return Files.readString(path(file), ISO_8859_1);
    }

    Optional<String> readIfExists(String file) throws IOException {
        return Files.exists(path(file)) ? Optional.of(read(file)) : Optional.empty();
    }

    /** An existing file keeps its owner and mode. */
    void write(String file, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(path(file).getParent()));
        Files.writeString(path(file), text, ISO_8859_1);
    }

    /** Writes and deletes the files in which the two versions differ. */
    void change(Map<String, String> before, Map<String, String> after) throws IOException {
        for (String file : before.keySet()) {
            if (!after.containsKey(file)) {
                Files.delete(path(file));
            }
        }
        for (Map.Entry<String, String> file : after.entrySet()) {
            if (!file.getValue().equals(before.get(file.getKey()))) {
                write(file.getKey(), file.getValue());
            }
        }
    }

    /** Copies a file and its missing directories, with their owners and modes. */
    void copy(String file, CopiedFiles from) throws IOException {
        for (int end = file.indexOf('/'); end > 0; end = file.indexOf('/', end + 1)) {
            String parent = file.substring(0, end);
            if (!Files.exists(path(parent))) {
                Files.copy(from.path(parent), path(parent), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.copy(
                from.path(file), path(file), StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path path(String file) {
        String escaped = HexFormat.of().withPrefix("%").formatHex(("/" + file).getBytes(ISO_8859_1));
        return Path.of(URI.create(directory.toUri().toString().replaceFirst("/$", "") + escaped));
    }
}
