package org.bolabaden.outrider.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Starts a Redis and a Sentinel on each of the manual's nodes, from the installer's files. The first node has the primary. */
final class BundleRedis {
    private static final String PASSWORD = "the password of this test's Redis";

    private BundleRedis() {}

    static void start(ManualReader reader) throws IOException {
        for (ManualHost host : reader.hosts()) {
            String address = "10.8.0." + (reader.hosts().indexOf(host) + 1);
            Files.setPosixFilePermissions(
                    host.node().write("etc/secrets/redis_password", PASSWORD),
                    PosixFilePermissions.fromString("rw-------"));
            String follow = address.equals("10.8.0.1") ? "" : "replicaof 10.8.0.1 6380\n";
            Path redis = host.node().write("redis.conf", filled("redis", host, address) + follow);
            Path sentinel = host.node().write("sentinel.conf", filled("sentinel", host, address));
            run(reader, host, redis, "redis-server", redis.toString());
            run(reader, host, sentinel, "redis-server", sentinel.toString(), "--sentinel");
        }
    }

    private static void run(ManualReader reader, ManualHost host, Path file, String... command) {
        reader.fleet().network().start(host.node().name(), Path.of(file + ".log"), command);
    }

    private static String filled(String program, ManualHost host, String address) throws IOException {
        return Files.readString(Path.of("helm-free-deploy/redis", program + ".conf.in"))
                .replace("@NODE_ADDRESS@", address)
                .replace("@REDIS_PASSWORD@", PASSWORD)
                .replace("@MIN_REPLICAS@", "1")
                .replace("@REDIS_PRIMARY@", "10.8.0.1")
                .replace("@REDIS_QUORUM@", "2")
                .replace("dir /data", "dir " + host.node().directory());
    }
}
