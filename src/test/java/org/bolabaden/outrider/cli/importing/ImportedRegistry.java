package org.bolabaden.outrider.cli.importing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;

/** What {@code outrider import} printed, loaded and rendered in the test's own process with all backends up. */
final class ImportedRegistry {
    /** The login that {@link ClientRequest#loggedIn} sends, in a hash that both proxies verify quickly. */
    static final String USER = "ann:$1$outrider$ujKhMDpEsQcbdJzftBNcI.";

    private final String text;
    private final NodeSettings settings;
    private final Registry registry;

    /** Saves the text as services.yaml, and puts {@link #USER} into the login files that it asks the user to fill. */
    ImportedRegistry(Path directory, String text, String watcher) throws Exception {
        this.text = text;
        Files.writeString(directory.resolve("services.yaml"), text);
        Files.writeString(
                directory.resolve("watcher.yaml"), "node: node1\nstate_dir: state\npeers: {list: []}\n" + watcher);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        settings = configDirectory.settings();
        registry = hasServices(text) ? configDirectory.registry(settings) : Registry.EMPTY;
        for (Service service : registry.services().values()) {
            fill(service.site().access().users().filter(file -> file.startsWith(directory)));
        }
    }

    private static boolean hasServices(String text) {
        return text.lines().anyMatch(line -> line.matches("(http|tcp):"));
    }

    private static void fill(Optional<Path> logins) throws IOException {
        if (logins.isPresent() && !Files.exists(logins.get())) {
            Files.createDirectories(logins.get().getParent());
            Files.writeString(logins.get(), USER + "\n");
        }
    }

    Registry registry() {
        return registry;
    }

    /** The files of the templates in watcher.yaml, in their order. */
    List<String> rendered() throws Exception {
        Plan plan = Plans.allUp(registry);
        var models = TemplateModelBuilder.of(settings, "v", plan, LiveRouterPlanner.readOnce(settings, registry));
        List<String> files = new ArrayList<>();
        for (var template : settings.templates()) {
            files.add(new Renderer().render(template.input(), models.apply(template)));
        }
        return files;
    }

    /** The http service that gets the request. */
    Optional<Service> taking(ClientRequest request) {
        return HostPathRoute.find(
                registry.services().values().stream()
                        .filter(service -> service.section() == RegistrySection.HTTP)
                        .toList(),
                request.host() + request.path());
    }

    /** The comments under a service's name. */
    List<String> notesOf(Service service) {
        return text.lines()
                .dropWhile(line -> !line.matches("  \\S.*")
                        || !line.replaceFirst(": +#.*", "")
                                .strip()
                                .replace("\"", "")
                                .replace("*", "wildcard")
                                .equalsIgnoreCase(service.name().value()))
                .skip(1)
                .takeWhile(line -> line.startsWith("    #"))
                .map(String::strip)
                .toList();
    }

    /** The comments under "Left out". */
    List<String> leftOut() {
        return text.lines().filter(line -> line.startsWith("# - ")).toList();
    }

    @Override
    public String toString() {
        return text;
    }
}
