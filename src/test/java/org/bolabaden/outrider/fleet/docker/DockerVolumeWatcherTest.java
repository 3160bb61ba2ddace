package org.bolabaden.outrider.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import org.bolabaden.outrider.fleet.holders.OwnData;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Outrider concludes of a volume from the order in which Docker tells of it. */
class DockerVolumeWatcherTest {
    private static final String VOLUME = "shop_data";

    @TempDir
    Path state;

    private final ArrayNode containers = JsonTrees.array();
    private final ObjectNode volumes = JsonTrees.object();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private DockerVolumeWatcher watcher;
    private boolean refused;
    private int requests;

    @BeforeEach
    void startOutrider() {
        volumes.withArrayProperty("Volumes");
        watcher = new DockerVolumeWatcher(state, _ -> {});
        watcher.dataOf(containers, this::listVolumes, now);
    }

    private JsonNode listVolumes() {
        requests++;
        return refused ? MissingNode.getInstance() : volumes;
    }

    private void createVolume() {
        volumes.putArray("Volumes")
                .addObject()
                .put("Name", VOLUME)
                .put("Driver", "local")
                .put("CreatedAt", now.toString());
        tell("create", "", true);
    }

    private void tell(String action, String container, boolean writable) {
        ObjectNode event = JsonTrees.object().put("Action", action);
        event.putObject("Actor")
                .put("ID", VOLUME)
                .putObject("Attributes")
                .put("container", container)
                .put("read/write", String.valueOf(writable));
        watcher.onEvent(event, this::listVolumes, now);
    }

    private OwnData startApplication() {
        return start("False");
    }

    private OwnData start(String oneOff) {
        containers.removeAll();
        ObjectNode entry = containers.addObject().put("Id", "db").put("State", "running");
        entry.putObject("Labels").put("com.docker.compose.service", "db").put("com.docker.compose.oneoff", oneOff);
        entry.putArray("Mounts")
                .addObject()
                .put("Type", "volume")
                .put("Name", VOLUME)
                .put("RW", true);
        tell("mount", "db", true);
        return data();
    }

    private void removeApplication() {
        containers.removeAll();
        watcher.dataOf(containers, this::listVolumes, now);
    }

    private OwnData data() {
        return watcher.dataOf(containers, this::listVolumes, now).of(containers.get(0));
    }

    private static boolean beganEmpty(OwnData data) {
        return data.mounts().getFirst().madeEmpty().isPresent();
    }

    @Test
    void aVolumeThatComesWithItsContainerBeganEmptyAlsoAfterAnUpdateAndARestartOfOutrider() {
        createVolume();
        OwnData first = startApplication();
        assertThat(beganEmpty(first)).isTrue();

        now = now.plusSeconds(3_600);
        removeApplication();
        createVolume(); // Docker 20.10 tells that again, with a later CreatedAt.
        assertThat(startApplication()).isEqualTo(first);
        startOutrider();
        assertThat(data()).isEqualTo(first);
    }

    @Test
    void oneThatIsMadeAnewDiffersFromTheFirst() {
        createVolume();
        OwnData first = startApplication();
        removeApplication();

        now = now.plusSeconds(1);
        tell("destroy", "", true);
        createVolume();

        assertThat(startApplication())
                .matches(DockerVolumeWatcherTest::beganEmpty)
                .isNotEqualTo(first);
    }

    @Test
    void aListThatIsAheadOfTheEventsWaitsForThem() throws Exception {
        watcher.subscribed(containers);
        createVolume();
        OwnData first = startApplication();
        ArrayNode ahead = containers.deepCopy();
        ((ObjectNode) ahead.get(0)).put("Id", "successor");
        FutureTask<OwnData> expected = new FutureTask<>(
                () -> watcher.expectedDataOf(ahead, this::listVolumes, now).of(ahead.get(0)));
        Thread reader = Thread.ofPlatform().start(expected);
        while (!expected.isDone() && reader.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        now = now.plusSeconds(1);
        tell("destroy", "", true);
        createVolume();
        watcher.started("successor");

        assertThat(expected.get()).matches(DockerVolumeWatcherTest::beganEmpty).isNotEqualTo(first);
    }

    @Test
    void oneThatAHelperHasWrittenIsPrepared() {
        createVolume();
        tell("mount", "tar", true);

        assertThat(startApplication().prepared()).containsExactly(VOLUME);
        assertThat(beganEmpty(data())).isFalse();
    }

    @Test
    void oneThatHasOnlyWaitedForItsContainerIsStillEmpty() {
        createVolume();
        now = now.plusSeconds(3_600);

        assertThat(startApplication().prepared()).isEmpty();
        assertThat(beganEmpty(data())).isTrue();
    }

    @Test
    void aRestartOfOutriderDuringAMoveLosesNoPreparation() {
        createVolume();
        watcher = new DockerVolumeWatcher(state, _ -> {});
        tell("mount", "tar", true);
        removeApplication();
        watcher = new DockerVolumeWatcher(state, _ -> {});

        assertThat(startApplication().prepared()).containsExactly(VOLUME);
    }

    @Test
    void aPreparationOutlastsAnUpdateAndEndsWithTheApplicationsRemoval() {
        createVolume();
        tell("mount", "tar", true);
        startApplication();
        assertThat(startApplication().prepared()).containsExactly(VOLUME);

        removeApplication();

        assertThat(startApplication().prepared()).isEmpty();
    }

    @Test
    void aOneOffOfTheApplicationPreparesNoVolume() {
        createVolume();
        start("True");
        removeApplication();
        now = now.plusSeconds(16);

        assertThat(startApplication().prepared()).isEmpty();
    }

    @Test
    void aOneOffEndsNoPreparation() {
        createVolume();
        tell("mount", "tar", true);
        start("True");
        removeApplication();

        assertThat(startApplication().prepared()).containsExactly(VOLUME);
    }

    @Test
    void aBackupPreparesNoVolume() {
        createVolume();
        startApplication();
        tell("mount", "backup-while-it-runs", true);
        removeApplication();
        tell("mount", "backup-while-it-is-stopped", false);

        assertThat(beganEmpty(startApplication())).isTrue();
    }

    @Test
    void ofAVolumeThatWasThereBeforeOutriderNothingIsKnown() {
        createVolume();
        watcher = new DockerVolumeWatcher(state.resolve("other"), _ -> {});

        assertThat(startApplication().prepared()).isEmpty();
        assertThat(beganEmpty(data())).isFalse();
    }

    @Test
    void aVolumeThatWasInUseBeforeDockerListedItIsNotNewAfterwards() {
        refused = true;
        createVolume();
        OwnData first = startApplication();

        refused = false;
        watcher.lostDocker();

        assertThat(data()).isEqualTo(first);
    }

    @Test
    void dockerIsAskedOnlyWhenAVolumeComes() {
        createVolume();
        int before = requests;

        startApplication();
        removeApplication();
        startApplication();

        assertThat(requests).isEqualTo(before);
    }
}
