package org.bolabaden.outrider.features.distribution.git;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;

/** Lets git read the local repository that distribution.yaml names, whichever user owns it, and no other. */
final class GitSafeDirectory {
    private GitSafeDirectory() {}

    /**
     * Returns the call with a config file that trusts the repository. {@code safe.directory} on the command line would
     * not reach the subprocess that reads it.
     */
    static Git.Call trusted(Git.Call call, String repo, Path home) throws IOException {
        String path = repo.startsWith("file://") ? decoded(repo) : repo;
        if (!path.startsWith("/")) {
            return call;
        }
        StringBuilder text = new StringBuilder("[safe]\n");
        // List each path that git tries. Some releases compare the path as it was written, and others the real path.
        for (String ending : List.of("", "/.git", ".git", ".git/.git")) {
            Path place = Path.of(Path.of(path) + ending);
            if (Files.isDirectory(place)) {
                Stream.of(place, place.toRealPath())
                        .distinct()
                        .forEach(one -> text.append("directory = \"")
                                .append(one.toString()
                                        .replace("\\", "\\\\")
                                        .replace("\"", "\\\"")
                                        .replace("\n", "\\n"))
                                .append("\"\n"));
            }
        }
        Path file = home.resolve("gitconfig");
        byte[] desired = text.toString().getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), desired)) {
            DurableDirectory.makePrivate(home);
            AtomicFile.replace(file, desired);
        }
        return call.with("GIT_CONFIG_GLOBAL", file.toAbsolutePath().toString());
    }

    private static String decoded(String url) {
        try {
            return Path.of(URI.create(url).getPath()).toString();
        } catch (IllegalArgumentException plain) {
            return url.substring("file://".length());
        }
    }
}
