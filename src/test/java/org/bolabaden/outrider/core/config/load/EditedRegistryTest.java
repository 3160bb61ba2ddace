package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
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
