package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/** A configuration directory that a test writes; errors are shown relative to it. */
public record ConfigurationFiles(Path directory, Map<String, String> environment) {
    public ConfigurationFiles(Path directory) {
        this(directory, Map.of());
    }

    public ConfigurationFiles with(String name, String... lines) {
        try {
            Path file = directory.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, String.join("\n", lines) + "\n");
            return this;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public ConfigurationDirectory read() {
        return new ConfigurationDirectory(directory, environment);
    }

    public Registry registry() throws ConfigurationException {
        return read().registry(read().settings());
    }

    public Service service(String name) throws ConfigurationException {
        return registry().service(new ServiceName(name)).orElseThrow();
    }

    public List<String> lint() {
        return read().lint().stream()
                .map(error -> error.toString().replace(directory + "/", ""))
                .toList();
    }
}
