package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A CA made with openssl and files, as an operator would make one. */
public final class Pki {
    /** A certificate issued under this name has no common name. */
    public static final String NAMELESS = "nameless";

    private static final String LOOPBACK = "IP:127.0.0.1,DNS:localhost";
    private static final String SETTINGS = """
        [ca]
        default_ca = own
        [own]
        database = index
        serial = serial
        new_certs_dir = .
        default_md = sha256
        policy = anything
        copy_extensions = copy
        unique_subject = no
        [anything]
        commonName = optional
            organizationName = optional
        """;

    private final Path directory;

    /** The files of a certificate and its key. */
    public record Issued(Path certificate, Path key) {}

    /** Creates a CA in that directory, and the directory if it is missing. */
    public Pki(Path directory) {
        this.directory = directory;
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("settings"), SETTINGS);
            Files.writeString(directory.resolve("index"), "");
            Files.writeString(directory.resolve("serial"), "1000\n");
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
        key("ca");
        openssl(
                "req",
                "-x509",
                "-new",
                "-key",
                "ca.key",
                "-out",
                "ca.pem",
                "-days",
                "30",
                "-subj",
                "/CN=" + directory.getFileName(),
                "-addext",
                "basicConstraints=critical,CA:TRUE",
                "-addext",
                "keyUsage=critical,keyCertSign,cRLSign");
    }

    public Path ca() {
        return directory.resolve("ca.pem");
    }

    /** Issues a valid server and client certificate for 127.0.0.1 and localhost. */
    public Issued issue(String name) {
        return issue(name, LOOPBACK, List.of("-days", "10"));
    }

    /** Issues a valid certificate for those names, such as {@code DNS:*.example.org}. */
    public Issued issue(String name, String names) {
        return issue(name, names, List.of("-days", "10"));
    }

    /** Issues a valid certificate for those names with an RSA key, whose handshakes cost a server far more. */
    public Issued issueRsa(String name, String names, int bits) {
        openssl("genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:" + bits, "-out", name + ".key");
        return sign(name, names, List.of("-days", "10"));
    }

    /** Issues an expired certificate for 127.0.0.1 and localhost. */
    public Issued expired(String name) {
        return expired(name, LOOPBACK);
    }

    /** Issues an expired certificate for those names. */
    public Issued expired(String name, String names) {
        return issue(name, names, List.of("-startdate", "20240101000000Z", "-enddate", "20240201000000Z"));
    }

    private Issued issue(String name, String names, List<String> validity) {
        key(name);
        return sign(name, names, validity);
    }

    private Issued sign(String name, String names, List<String> validity) {
        openssl(
                "req",
                "-new",
                "-key",
                name + ".key",
                "-out",
                name + ".csr",
                "-subj",
                (name.equals(NAMELESS) ? "/O=" : "/CN=") + name,
                "-addext",
                "subjectAltName=" + names,
                "-addext",
                "extendedKeyUsage=serverAuth,clientAuth");
        List<String> sign = new java.util.ArrayList<>(List.of(
                "ca",
                "-batch",
                "-notext",
                "-config",
                "settings",
                "-cert",
                "ca.pem",
                "-keyfile",
                "ca.key",
                "-in",
                name + ".csr",
                "-out",
                name + ".pem"));
        sign.addAll(validity);
        openssl(sign.toArray(String[]::new));
        return new Issued(directory.resolve(name + ".pem"), directory.resolve(name + ".key"));
    }

    private void key(String name) {
        openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", name + ".sec1");
        openssl("pkcs8", "-topk8", "-nocrypt", "-in", name + ".sec1", "-out", name + ".key");
        try {
            Files.setPosixFilePermissions(
                    directory.resolve(name + ".key"), PosixFilePermissions.fromString("rw-------"));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Replaces a file atomically, as certbot and cert-manager do. */
    public static void exchange(Path from, Path to) {
        try {
            Path next = to.resolveSibling(to.getFileName() + ".next");
            Files.copy(from, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(next, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void openssl(String... arguments) {
        Programs.Ended ended = Programs.run(directory, "openssl", arguments);
        if (ended.exit() != 0) {
            throw new AssertionError("openssl " + String.join(" ", arguments) + ": " + ended.text());
        }
    }

    /** Runs external programs. */
    public static final class Programs {
        private Programs() {}

        /** A program's exit code, and its standard output and error combined. */
        public record Ended(int exit, String text) {}

        public static Ended run(Path directory, String program, String... arguments) {
            try {
                List<String> command = new java.util.ArrayList<>(List.of(program));
                command.addAll(List.of(arguments));
                Process process = new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
                process.getOutputStream().close();
                String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                return new Ended(process.waitFor(), text);
            } catch (IOException | InterruptedException failed) {
                throw new AssertionError(failed);
            }
        }
    }
}
