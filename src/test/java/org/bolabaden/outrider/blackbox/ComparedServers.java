package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.features.dns.update.NamedServer;

/**
 * The servers behind both HAProxies of {@link FixedKinds}: three applications, a sorry page, Redis and a name server.
 */
final class ComparedServers implements AutoCloseable {
    /** A sick application serves, and fails only Outrider's check. */
    enum Health {
        WELL,
        SICK,
        DEAD
    }

    private final Path directory;
    private final List<Nginx> apps = new ArrayList<>();
    private final List<Runnable> stops = new ArrayList<>();
    private final Map<String, String> values = new HashMap<>();
    private List<Health> health = List.of(Health.WELL, Health.WELL, Health.WELL);
    private RedisFleet redis;

    ComparedServers(Path directory) {
        this.directory = directory;
    }

    void start() throws IOException {
        int port = Sidecar.freePort();
        NamedServer names = new NamedServer(directory);
        stops.add(names::close);
        for (int i = 0; i < health.size(); i++) {
            String address = "127.0.0." + (11 + i);
            apps.add(started(
                    name(i),
                    new Nginx(name(i), directory, address, port)
                            .health("if (-f %s) { return 503; } return 200".formatted(sickness(i)))));
            names.add(name(i) + ".example.org A " + address, "apps.example.org A " + address);
        }
        started("sorry", new Nginx("sorry", directory));
        redis = RedisFleet.in(directory)
                .replicas(1)
                .failoverTimeout(Duration.ofSeconds(4))
                .start();
        stops.add(redis::close);
        values.put("port", "" + port);
        values.put("dns", "" + names.port());
        values.put("redis1", redis.redis().getFirst().endpoint());
        values.put("redis2", redis.redis().getLast().endpoint());
        values.put(
                "sentinels",
                redis.sentinels().stream()
                        .map(one -> "'" + one.endpoint() + "'")
                        .collect(Collectors.joining(", ")));
    }

    private Nginx started(String name, Nginx nginx) {
        stops.add(nginx::close);
        values.put(name, nginx.endpoint());
        return nginx.start();
    }

    private static String name(int app) {
        return "app" + (app + 1);
    }

    private Path sickness(int app) {
        return directory.resolve(name(app) + ".sick");
    }

    /** Returns a file of src/test/resources/alone, with the servers' addresses filled in. */
    String file(String name) throws IOException {
        return Pattern.compile("\\{(\\w+)}")
                .matcher(Files.readString(Path.of("src/test/resources/alone", name)))
                .replaceAll(found -> values.get(found.group(1)));
    }

    Set<String> living() {
        return IntStream.range(0, apps.size())
                .filter(i -> health.get(i) != Health.DEAD)
                .mapToObj(ComparedServers::name)
                .collect(Collectors.toSet());
    }

    /** Gives every application another health than it has, and leaves at least one alive. */
    String changeApplications(Random random) throws IOException {
        List<Health> before = health;
        do {
            health = before.stream()
                    .map(was -> Stream.of(Health.values())
                            .filter(other -> other != was)
                            .toList()
                            .get(random.nextInt(2)))
                    .toList();
        } while (living().isEmpty());
        for (int i = 0; i < apps.size(); i++) {
            Files.deleteIfExists(sickness(i));
            if (health.get(i) == Health.SICK) {
                Files.createFile(sickness(i));
            }
            if (health.get(i) == Health.DEAD) {
                apps.get(i).kill();
            } else if (before.get(i) == Health.DEAD) {
                apps.get(i).start();
            }
        }
        return "applications " + health;
    }

    boolean isFirstRedisPrimary() {
        return redis.primary() == redis.redis().getFirst();
    }

    /** Kills Redis' primary, and waits until the Sentinels have chosen the other server. */
    void failOver() {
        redis.awaitQuiet();
        RedisProcess old = redis.primary();
        old.kill();
        redis.awaitOtherThan(old);
    }

    /** Starts a dead Redis server as a replica, for which the Sentinels would take ten seconds. */
    void reviveRedis() {
        for (RedisProcess one : redis.redis()) {
            if (!one.isAlive()) {
                one.start();
                one.ask("REPLICAOF", "127.0.0.1", "" + redis.primary().port());
            }
        }
    }

    @Override
    public void close() {
        stops.reversed().forEach(Runnable::run);
    }
}
