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
    private Mount imagesVolume = Mount.anonymous("/tmp");
    private String dependencies = "db:service_started:false";
    private int dataVolume;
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
        createDatabase();
        if (!exists()) {
            replicas.add(front(replicaName(1), false));
        }
    }

    private void createDatabase() {
        if ((project.kind() == Kind.DATABASE || project.kind() == Kind.NEIGHBOUR) && database.isEmpty()) {
            String itsProject = project.kind() == Kind.DATABASE ? folder : folder + "-postgres";
            Container container =
                    container(itsProject + "-db-1", itsProject, "db", Map.of()).mounting(volume());
            database = Optional.of(new Application(node, container, List.of(ownAddress(container)), "", _ -> {}));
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

    /** As {@code up -d} after a new image: the successor is created under another name, and starts last. */
    void update() {
        Application next = front("next_" + replicaName(1), false);
        replicas.forEach(old -> call(old::remove));
        replicas.clear();
        replicas.add(next);
        call(() -> next.rename(replicaName(1)));
        up();
    }

    void updateWithANewVolume() {
        dataVolume++;
        update();
    }

    /** As {@code up -d --no-deps}, which empties Compose's label for {@code depends_on}. */
    void updateWithoutDependencies() {
        dependencies = "";
        update();
    }

    void scaleUp() {
        imagesVolume = Mount.anonymous("/tmp");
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
        createDatabase();
        database.ifPresent(application -> call(application::start));
        oneOff = Optional.of(front("%s-%s-run-%d".formatted(folder, project, containersMade), true));
        call(oneOff.get()::start);
    }

    void endOneOff() {
        oneOff.ifPresent(Application::remove);
        oneOff = Optional.empty();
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
        Map<String, String> labels = new HashMap<>(project.labels(node));
        labels.put("com.docker.compose.depends_on", project.kind() == Kind.DATABASE ? dependencies : "");
        labels.put("com.docker.compose.oneoff", isOneOff ? "True" : "False");
        Container container = container(name, folder, project.name(), labels).mounting(mounts());
        String copy = isOneOff ? "a one-off of " + this : toString();
        boolean publishes = project.publishesAPort() && !isOneOff;
        return new Application(
                node,
                publishes ? container.publishedAt(publishedAddress().getPort()) : container,
                publishes ? List.of(ownAddress(container), publishedAddress()) : List.of(ownAddress(container)),
                copy,
                door -> writes.take(copy, door));
    }

    /** Two folders on one node cannot publish the same port. */
    InetSocketAddress publishedAddress() {
        return new InetSocketAddress(
                node.privateAddress(), (folder.equals(project.name()) ? 15_000 : 16_000) + project.number());
    }

    private Mount[] mounts() {
        return switch (project.kind()) {
            case VOLUME -> new Mount[] {volume()};
            case BIND -> new Mount[] {Mount.bind("/srv/" + folder + "/data", "/data"), imagesVolume};
            case CONTAINER, DATABASE, NEIGHBOUR -> new Mount[0];
        };
    }

    private Mount volume() {
        return Mount.volume(folder + "_data" + dataVolume, "/data");
    }

    private Container container(String name, String itsProject, String service, Map<String, String> own) {
        Map<String, String> labels = new HashMap<>(own);
        labels.put("com.docker.compose.project", itsProject);
        labels.put("com.docker.compose.project.working_dir", "/srv/" + itsProject);
        labels.put("com.docker.compose.service", service);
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

    @Override
    public String toString() {
        return folder + " on " + node;
    }
}
