package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What runs before Outrider comes, until it is closed. */
final class Programs implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    Programs(Path directory) {
        this.directory = directory;
    }

    void start(String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start());
    }

    /** nginx with the servers of that file. */
    void nginx(Path servers) throws IOException {
        Files.writeString(directory.resolve("main.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log error.log;
                events { worker_connections 1024; }
                http {
                    access_log off;
                    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                    include %s;
                }
                """.formatted(servers));
        start("nginx", "-p", directory + "/", "-c", "main.conf", "-e", "error.log");
    }

    /** Fails when one of them has ended, with all that they said. */
    void areRunning() throws IOException {
        for (Process process : processes) {
            if (!process.isAlive()) {
                throw new AssertionError(process + " has ended: " + Files.readString(log()));
            }
        }
    }

    private Path log() {
        return directory.resolve("programs.log");
    }

    @Override
    public void close() {
        List<ProcessHandle> all = new ArrayList<>();
        for (Process process : processes) {
            all.addAll(process.descendants().toList());
            all.add(process.toHandle());
        }
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(one -> one.onExit().orTimeout(10, TimeUnit.SECONDS).join());
    }
}
