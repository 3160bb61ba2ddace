package org.bolabaden.outrider.cli.edit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.running.RegistryChangeApprovalFile;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.ScratchDirectory;
import org.bolabaden.outrider.support.files.UnicodeText;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A change of the registry's files. It is loaded from a copy first, so a change that would be an error is never
 * written.
 */
public final class RegistryEdit {

    private final ConfigurationDirectory directory;
    private final NodeSettings settings;
    private final LoadedRegistry before;
    private final SortedMap<String, String> texts = new TreeMap<>();

    /**
     * Reads the registry.
     *
     * @throws ConfigurationException if it has an error
     */
    public RegistryEdit(ConfigurationDirectory directory) throws ConfigurationException, IOException {
        this.directory = directory;
        this.settings = directory.settings();
        this.before = directory.load(settings);
        for (String name : before.contents().keySet()) {
            texts.put(name, UnicodeText.of(original(name)));
        }
    }

    public Registry before() {
        return before.registry();
    }

    /** The text of each file as it would be written, by the file's name. */
    public Map<String, String> texts() {
        return new TreeMap<>(texts);
    }

    /**
     * Gives each file the text that the function makes of its name and its text. Nothing is written yet.
     *
     * @throws IOException if the result is no YAML, which an anchor in an unusual place can cause
     */
    public void change(BiFunction<String, String, String> edit) throws IOException {
        try {
            texts.replaceAll(edit);
        } catch (YamlEngineException | IndexOutOfBoundsException unusual) {
            throw new IOException(settings.source() + " cannot be changed automatically; change it by hand", unusual);
        }
    }

    /**
     * Returns the registry that the changed files make.
     *
     * @throws IOException if they would have an error
     */
    public Registry after() throws IOException {
        Path copy = ScratchDirectory.create("outrider-registry", settings.stateDir());
        try {
            for (Map.Entry<String, String> file : texts.entrySet()) {
                Path path = copy.resolve(file.getKey());
                Files.createDirectories(path.resolveSibling("").normalize());
                Files.write(path, bytes(file.getKey(), file.getValue()));
            }
            return directory.registryOf(copy.resolve(before.source()), settings);
        } catch (ConfigurationException errors) {
            throw new IOException(
                    "services.yaml would be invalid after this change; first fix this by hand: "
                            + errors.errors().getFirst().toString().replace(copy + "/", ""),
                    errors);
        } finally {
            DirectoryListing.delete(copy);
        }
    }

    /**
     * Replaces the files that have changed, and tells the sidecar that their node list is intended. The file with
     * {@code nodes} comes last, because the others may depend on a node in it.
     */
    public void write() throws IOException {
        String version = after().version();
        if (!version.equals(before().version())) {
            new RegistryChangeApprovalFile(settings.stateDir(), version).note();
        }
        for (boolean withNodes : new boolean[] {false, true}) {
            for (Map.Entry<String, String> file : texts.entrySet()) {
                if (NodeEntriesYamlEditor.listsNodes(file.getValue()) == withNodes) {
                    write(file.getKey(), file.getValue());
                }
            }
        }
    }

    private void write(String name, String text) throws IOException {
        byte[] next = bytes(name, text);
        if (!Arrays.equals(next, original(name))) {
            Path file = settings.source().resolveSibling(name);
            AtomicFile.replaceUsersFile(file, next, file);
        }
    }

    /** A file whose text has changed is written in UTF-8. The others keep their bytes. */
    private byte[] bytes(String name, String text) throws IOException {
        return text.equals(UnicodeText.of(original(name))) ? original(name) : text.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] original(String name) {
        return Optional.ofNullable(before.contents().get(name)).orElseThrow();
    }
}
