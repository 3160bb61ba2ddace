package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EditedRegistryTest {
    @TempDir
    Path directory;

    @Test
    void anUntouchedServiceKeepsItsObjectAcrossAnEdit() throws Exception {
        String shop = "  shop.example.org: {backends: [node1:80]}";
        ConfigurationFiles files = new ConfigurationFiles(directory).with("services.yaml", "http:", shop);
        ConfigurationDirectory running = files.read();
        Registry before = running.registry(running.settings());

        files.with("services.yaml", "http:", "  wiki.example.org: {backends: [node1:81]}", shop);

        ServiceName untouched = new ServiceName("shop.example.org");
        assertThat(running.registry(running.settings()).services())
                .hasSize(2)
                .extractingByKey(untouched)
                .isSameAs(before.services().get(untouched));
    }
}
