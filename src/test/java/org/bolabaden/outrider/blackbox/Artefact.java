package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.released.ReleasedProgram;

/** The program that the black-box tests start. */
public final class Artefact {
    /**
     * Tags the tests that {@code ./verify --all} runs on the JVM build as well as on the native executable. They cover
     * start, stop and the API, and {@link #EVERYDAY} adds rendering and driving the proxies. The rest is the same code in both builds.
     */
    public static final String BOTH = "both";

    /** Tags the three failovers of a plain {@code ./verify}. They need no root. */
    public static final String EVERYDAY = "everyday";

    private Artefact() {}

    /** The exit code and both outputs of a finished command. */
    public record Ended(int exit, String out, String err) {}

    public static boolean isNative() {
        return System.getProperty("outrider.artefact", "jvm").equals("native");
    }

    public static List<String> command(String... arguments) {
        Path build = build();
        List<String> command = new ArrayList<>();
        if (isNative()) {
            command.add(build.resolve("outrider").toString());
        } else {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            // The collector and compiler level of ./outrider, with a smaller heap.
            command.addAll(List.of("-XX:+UseSerialGC", "-Xmx64m", "-XX:TieredStopAtLevel=1"));
            // Room for all classes spares each start its full collections.
            command.addAll(List.of("-XX:MetaspaceSize=128m", "-jar"));
            command.add(build.resolve("quarkus-app/quarkus-run.jar").toString());
        }
        command.addAll(List.of(arguments));
        return command;
    }

    private static Path build() {
        return Path.of(System.getProperty("outrider.build.directory", "target")).toAbsolutePath();
    }

    /**
     * A wrapper that runs a command as that user and group. The checkout may be closed to them, so the JVM gets its
     * jars by a mount of its own. The native executable is opened with root's rights.
     */
    public static String[] asUser(int id) {
        List<String> words = new ArrayList<>();
        if (!isNative()) {
            String script = "mount -n --bind \"$0\" /var/opt && exec \"${@/#\"$0\"//var/opt}\"";
            words.addAll(List.of(
                    "unshare",
                    "--mount",
                    "bash",
                    "-c",
                    script,
                    build().resolve("quarkus-app").toString()));
        }
        words.addAll(List.of("setpriv", "--reuid=" + id, "--regid=" + id, "--clear-groups"));
        return words.toArray(String[]::new);
    }

    /** Runs a command that ends by itself, within a minute. */
    public static Ended run(String... arguments) {
        return ended(command(arguments));
    }

    /** Keeps a command such as {@code redeploy} from asking the Docker of the machine that runs the tests. */
    public static ProcessBuilder withoutDocker(ProcessBuilder builder) {
        builder.environment()
                .put("DOCKER_HOST", "unix://" + Path.of("target/no-docker.sock").toAbsolutePath());
        return builder;
    }

    public static Ended ended(List<String> command) {
        try {
            Process process = withoutDocker(new ProcessBuilder(command)).start();
            process.getOutputStream().close();
            String err;
            try (var errors = process.getErrorStream()) {
                var reading = java.util.concurrent.CompletableFuture.supplyAsync(() -> read(errors));
                String out = read(process.getInputStream());
                err = reading.join();
                if (!process.waitFor(60, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError("did not end: " + String.join(" ", command));
                }
                if (!ReleasedProgram.isIn(command)) {
                    InternalErrors.check(command, out + "\n" + err);
                }
                return new Ended(process.exitValue(), out, err);
            }
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Like {@link #run}, with {@code --config} set to that path. */
    public static Ended runIn(Path configuration, String... arguments) {
        return through(List.of(), configuration, arguments);
    }

    /** Like {@link #runIn}, through a wrapper that gets the command as its last arguments. */
    static Ended through(List<String> prelude, Path configuration, String... arguments) {
        List<String> all = new ArrayList<>(prelude);
        all.addAll(command(arguments));
        all.addAll(List.of("--config", configuration.toString()));
        return ended(all);
    }

    private static String read(java.io.InputStream in) {
        try {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }
}
