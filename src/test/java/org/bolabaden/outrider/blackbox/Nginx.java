package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A backend: one nginx process that answers with its name, and {@code ok} on {@code /_healthz}. */
final class Nginx implements AutoCloseable {
    private final String name;
    private final Path directory;
    private final String address;
    private final int port;
    private String health = "return 200 \"ok\\n\"";
    private String protocol = "";
    private int keepAliveSeconds = 75;
    private Process process;

    Nginx(String name, Path parent) {
        this(name, parent, "127.0.0.1", Sidecar.freePort());
    }

    Nginx(String name, Path parent, String address, int port) {
        try {
            this.name = name;
            this.directory = Files.createTempDirectory(parent, "nginx-");
            this.address = address;
            this.port = port;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** {@code host:port}, the backend's name in the registry. */
    String endpoint() {
        return address + ":" + port;
    }

    int port() {
        return port;
    }

    /** Sets the nginx directive that answers {@code /_healthz} from the next start on. */
    Nginx health(String directive) {
        health = directive;
        return this;
    }

    /** From the next start on it speaks HTTP/2 and nothing else, in the clear. */
    Nginx http2() {
        protocol = " http2";
        return this;
    }

    /** From the next start on it closes each connection after its response. */
    Nginx withoutKeepAlive() {
        keepAliveSeconds = 0;
        return this;
    }

    Nginx start() {
        try {
            Path file = Files.writeString(directory.resolve("nginx.conf"), configuration());
            process = new ProcessBuilder("nginx", "-p", directory.toString(), "-c", file.toString(), "-e", "error.log")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("out.log").toFile())
                    .start();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
        await().atMost(Sidecar.TIMEOUT).until(this::accepts);
        return this;
    }

    private String configuration() {
        return """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log error.log;
                events { worker_connections 256; }
                http {
                    access_log off; keepalive_timeout %d;
                    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                    server {
                        listen %s:%d%s;
                        location / { return 200 "%s\\n"; }
                        location /_healthz { %s; }
                    }
                }
                """.formatted(keepAliveSeconds, address, port, protocol, name, health);
    }

    private boolean accepts() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), 1_000);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Sends SIGKILL; connections are refused from then on. */
    void kill() {
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) {

            kill();
        }
    }
}
