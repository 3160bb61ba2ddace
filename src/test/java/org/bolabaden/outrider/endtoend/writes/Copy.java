package org.bolabaden.outrider.endtoend.writes;

import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Mount;
import org.bolabaden.outrider.endtoend.rig.Volume;

/** A project's folder on one node. Its methods make the calls to Docker that Compose's commands make. */
final class Copy {
    private final Project project;
    private final FleetNode node;
    private final String folder;
    private final Writes writes;
    private final List<Application> replicas = new ArrayList<>();
    private Optional<Application> database = Optional.empty();
    private Optional<Application> oneOff = Optional.empty();
    private List<Application> runningAtPowerOff = List.of();
    private Duration pause = Duration.ZERO;
    private int containersMade;

    Copy(Project project, FleetNode node, String folder, Writes writes) {
        this.project = project;
        this.node = node;
        this.folder = folder;
        this.writes = writes;
    }

    Project project() {
        return project;
    }

    FleetNode node() {
        return node;
    }

    /** Sets how long Docker takes for each call of a command. */
    Copy paced(Duration each) {
        pause = each;
        return this;
    }

    boolean exists() {
        return !replicas.isEmpty();
    }

    boolean isRunning() {
        return replicas.stream().anyMatch(Application::isRunning);
    }

    void create() {
        createWhatItNeeds();
        if (!exists()) {
            replicas.add(front(replicaName(1), false));
        }
    }

    private void createWhatItNeeds() {
        if (project.kind() == Kind.NETWORK_VOLUME) {
            node.docker().volumes().create(Volume.nfs(Kind.volume(folder).source()));
        }
        if (project.kind() == Kind.DATABASE && database.isEmpty()) {
            database = Optional.of(database(folder + "-db-1"));
        }
    }

    void up() {
        create();
        services().forEach(application -> call(application::start));
    }

    void stop() {
        services().reversed().forEach(application -> call(application::stop));
    }

    void crash() {
        replicas.forEach(application -> application.exit(1));
    }

    void down() {
        services().reversed().forEach(application -> call(application::remove));
        replicas.clear();
        database = Optional.empty();
    }

    void downWithVolumes() {
        down();
        call(() -> node.docker().volumes().remove(Kind.volume(folder).source()));
        writes.delete(toString());
    }

    /** As {@code up -d} after a new image: the successor is created under another name, and starts last. */
    void update() {
        Application next = front("next_" + replicaName(1), false);
        replicas.forEach(old -> call(old::remove));
        replicas.clear();
        replicas.add(next);
        call(() -> next.rename(replicaName(1)));
        up();
    }

    /** Replaces the database beside the running site. */
    void updateDatabase() {
        Application next = database("next_" + folder + "-db-1");
        call(database.orElseThrow()::remove);
        database = Optional.of(next);
        call(() -> next.rename(folder + "-db-1"));
        call(next::start);
    }

    void scaleUp() {
        replicas.add(front(replicaName(containersMade + 1), false));
        up();
    }

    /** As docker-rollout: a second container starts, and then the earlier ones go. */
    void rollOut() {
        List<Application> earlier = List.copyOf(replicas);
        scaleUp();
        earlier.forEach(old -> call(old::remove));
        replicas.removeAll(earlier);
    }

    /** As {@code compose run}, which also starts the service's dependencies. */
    void startOneOff() {
        createWhatItNeeds();
        database.ifPresent(application -> call(application::start));
        oneOff = Optional.of(front("%s-%s-run-%d".formatted(folder, project, containersMade), true));
        call(oneOff.get()::start);
    }

    void endOneOff() {
        oneOff.ifPresent(Application::remove);
        oneOff = Optional.empty();
    }

    /** Copies a volume through a container on each node, as the manual does. Docker sees nothing of a bind's copy. */
    void copyDataTo(Copy other) {
        if (project.kind().hasOwnVolume()) {
            runTar(Kind.volume(folder).readOnly());
            other.runTar(Kind.volume(other.folder));
        }

        writes.copy(toString(), other.toString());
    }

    private void runTar(Mount volume) {
        String name = "tar-" + folder;
        call(() -> node.docker()
                .run(new Container(name, newAddress(), Map.of())
                        .mounting(volume)
                        .withNewId()));
        call(() -> node.docker().remove(name));
    }

    void powerOff() {
        endOneOff();
        runningAtPowerOff = services().stream().filter(Application::isRunning).toList();
        runningAtPowerOff.forEach(application -> application.exit(255));
    }

    /** Starts the containers as {@code restart: unless-stopped} does, which knows no dependencies. */
    void boot() {
        runningAtPowerOff.reversed().forEach(Application::start);
    }

    private List<Application> services() {
        return Stream.concat(database.stream(), replicas.stream()).toList();
    }

    private String replicaName(int number) {
        return "%s-%s-%d".formatted(folder, project, number);
    }

    private Application front(String name, boolean isOneOff) {
        Container container = container(name, project.name(), project.labels(node), isOneOff)
                .mounting(project.kind().mounts(folder).toArray(Mount[]::new));
        String copy = isOneOff ? "a one-off of " + this : toString();
        boolean publishes = project.publishesAPort() && !isOneOff;
        return new Application(
                node,
                publishes ? container.publishedAt(publishedAddress().getPort()) : container,
                publishes ? List.of(ownAddress(container), publishedAddress()) : List.of(ownAddress(container)),
                copy,
                () -> take(copy));
    }

    /** Two folders on one node cannot publish the same port. */
    InetSocketAddress publishedAddress() {
        return new InetSocketAddress(
                node.privateAddress(), (folder.equals(project.name()) ? 15_000 : 16_000) + project.number());
    }

    private void take(String copy) {
        if (project.kind().hasOwnData()) {
            writes.take(copy);
        }
    }

    private Application database(String name) {
        Container container = container(name, "db", Map.of(), false).mounting(Kind.volume(folder));
        return new Application(node, container, List.of(ownAddress(container)), toString(), () -> {});
    }

    private Container container(String name, String service, Map<String, String> own, boolean isOneOff) {
        Map<String, String> labels = new HashMap<>(own);
        labels.put("com.docker.compose.project", folder);
        labels.put("com.docker.compose.project.working_dir", "/srv/" + folder);
        labels.put("com.docker.compose.service", service);
        labels.put("com.docker.compose.oneoff", isOneOff ? "True" : "False");
        return new Container(name, newAddress(), labels).withNewId();
    }

    private String newAddress() {
        return URI.create(node.container(folder + "/" + containersMade++)).getHost();
    }

    private static InetSocketAddress ownAddress(Container container) {
        return new InetSocketAddress(container.address(), Project.SITE_PORT);
    }

    private void call(Runnable docker) {
        LockSupport.parkNanos(pause.toNanos());
        docker.run();
    }

    /** Also names its data set. */
    @Override
    public String toString() {
        return folder + " on " + node;
    }
}
