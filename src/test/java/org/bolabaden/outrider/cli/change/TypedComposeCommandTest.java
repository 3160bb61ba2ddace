package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which project a redeploy without a name means. */
class TypedComposeCommandTest {

    private static final List<Container> CONTAINERS = List.of(
            in("shop", "/srv/shop"),
            in("shop-staging", "/srv/shop"),
            in("wiki", "/srv/My Docs"),
            in("blog", "/opt/blog"),
            in("one", "/srv/both"),
            in("two", "/srv/both"));

    private static Container in(String project, String directory) {
        return ProjectContainers.container(project, "web", List.of(), TypedComposeCommand.DIRECTORY + "=" + directory);
    }

    private static String project(String directory, String named, String... words) throws IOException {
        return new TypedComposeCommand(List.of(words), Path.of(directory), named).projectAmong(CONTAINERS);
    }

    @ParameterizedTest
    @CsvSource({
        "/srv/shop,            docker compose up -d,                             shop",
        "/srv/My Docs,         docker compose up -d,                             wiki",
        "/srv/My Docs/config,  docker-compose up -d,                             wiki",
        "/home/blog,           ./update.sh,                                      blog",
        "/srv/shop,            docker compose -p shop-staging up -d,             shop-staging",
        "/root,                docker compose --project-name=wiki up -d,         wiki",
        "/srv/shop,            docker compose -f ../../opt/blog/compose.yaml up, blog",
        "/root,                docker compose --project-directory /opt/blog up,  blog",
        "/srv/shop,            docker compose rm -f web,                         shop"
    })
    void itIsTheOneThatComposeWouldTake(String directory, String command, String project) throws IOException {
        assertThat(project(directory, "", command.split(" "))).isEqualTo(project);
    }

    @Test
    void aScriptAndTheEnvironmentNameItToo() throws IOException {
        assertThat(project("/root", "", "sh", "-c", "docker compose -p blog pull && docker compose -p blog up -d"))
                .isEqualTo("blog");
        assertThat(project("/srv/shop", "wiki", "docker", "compose", "up")).isEqualTo("wiki");
    }

    @Test
    void whatIsNoProjectOrSeveralIsRefusedWithWhatToType() {
        assertThatThrownBy(() -> project("/root", "", "docker", "compose", "up"))
                .hasMessageContainingAll("project in /root", "type this in the project's directory, or name a site");
        assertThatThrownBy(() -> project("/srv/shop", "", "docker", "compose", "-p", "new", "up"))
                .hasMessageContaining("project new");
        assertThatThrownBy(() -> project("/srv/both", "", "docker", "compose", "up"))
                .hasMessage("/srv/both has the Compose projects one, two; give Compose one by -p");
    }
}
