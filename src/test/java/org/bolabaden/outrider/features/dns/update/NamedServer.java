package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.RunningServer;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A real name server with the zone example.org, which takes updates that are signed with a key of tsig-keygen. */
public final class NamedServer implements AutoCloseable {
    private static final String ZONE = """
            $TTL 300
            @ IN SOA ns.example.org. hostmaster.example.org. 1 3600 600 86400 60
            @ IN NS ns.example.org.
            ns IN A 127.0.0.1
            *.spf IN TXT "v=spf1 -all"
            *.spf IN A 203.0.113.99
            *.parked IN CNAME ns.example.org.
            alias IN CNAME elsewhere.example.net.
            """;

    private final Path directory;
    private final Path key;
    private final int port;
    private final RunningServer server;

    /** Which. */
    public enum Program {
        BIND,
        KNOT,
        POWERDNS
    }

    public NamedServer(Path parent) throws IOException {
        this(parent, Program.BIND, FreePorts.next());
    }

    /** With the key of the one that was in that directory before, and none of its records. */
    public NamedServer(Path parent, Program program, int port) throws IOException {
        this.port = port;
        directory = Files.createDirectories(parent.resolve(program.name()));
        key = parent.resolve("outrider.key");
        if (!Files.exists(key)) {
            Files.writeString(key, run("tsig-keygen", "-a", "hmac-sha256", "outrider-node1"));
        }
        String secret = Files.readString(key).split("\"", -1)[3];
        Files.writeString(directory.resolve("example.org.zone"), ZONE);
        server = switch (program) {
            case BIND -> bind();
            case KNOT -> knot(secret);
            case POWERDNS -> powerDns(secret);
        };
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> !new NameServerClient(new Endpoint("127.0.0.1", port))
                        .query("ns.example.org", Type.A, Optional.empty())
                        .getSection(Section.ANSWER)
                        .isEmpty());
    }

    /** BIND also has the empty zones second.test and team.example.org. */
    private RunningServer bind() throws IOException {
        for (String file : List.of("second.zone", "team.zone")) {
            Files.write(directory.resolve(file), ZONE.lines().limit(3).toList());
        }
        Files.writeString(directory.resolve("named.conf"), """
                include "%1$s";
                options {
                  directory "%2$s";
                  pid-file "%2$s/named.pid";
                  session-keyfile "%2$s/session.key";
                  listen-on port %3$d { 127.0.0.1; };
                  listen-on-v6 { none; };
                  recursion no;
                  dnssec-validation no;
                };
                controls { };
                zone "example.org" { type primary; file "example.org.zone"; allow-update { key "outrider-node1"; }; };
                zone "second.test" { type primary; file "second.zone"; allow-update { key "outrider-node1"; }; };
                zone "team.example.org" { type primary; file "team.zone"; allow-update { key "outrider-node1"; }; };
                """.formatted(key, directory, port));
        return new RunningServer(directory, port, "named", "-g", "-n", "1", "-c", "named.conf");
    }

    private RunningServer knot(String secret) throws IOException {
        Files.writeString(directory.resolve("knot.conf"), """
                server:
                  rundir: %1$s
                  listen: 127.0.0.1@%2$d
                database:
                  storage: %1$s
                key:
                  - id: outrider-node1
                    algorithm: hmac-sha256
                    secret: %3$s
                acl:
                  - id: outrider
                    key: outrider-node1
                    action: update
                zone:
                  - domain: example.org
                    storage: %1$s
                    acl: outrider
                """.formatted(directory, port, secret));
        return new RunningServer(directory, port, "knotd", "-c", "knot.conf");
    }

    private RunningServer powerDns(String secret) throws IOException {
        Files.writeString(directory.resolve("pdns.conf"), """
                launch=gsqlite3
                gsqlite3-database=%1$s/zones.db
                socket-dir=%1$s
                local-address=127.0.0.1:%2$d
                dnsupdate=yes
                security-poll-suffix=
                """.formatted(directory, port));
        run(
                "python3",
                "-c",
                "import sqlite3, sys; sqlite3.connect('zones.db').executescript(open(sys.argv[1]).read())",
                "/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql");
        run("pdnsutil", "--config-dir=.", "load-zone", "example.org", "example.org.zone");
        run("pdnsutil", "--config-dir=.", "import-tsig-key", "outrider-node1", "hmac-sha256", secret);
        run("pdnsutil", "--config-dir=.", "set-meta", "example.org", "TSIG-ALLOW-DNSUPDATE", "outrider-node1");
        return new RunningServer(directory, port, "pdns_server", "--config-dir=.");
    }

    private String run(String program, String... arguments) {
        Pki.Programs.Ended ended = Pki.Programs.run(directory, program, arguments);
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text();
    }

    /** Adds records to example.org, each written as {@code NAME TYPE VALUE}. */
    public void add(String... records) throws IOException {
        update("add", records);
    }

    /** Deletes records, which are written as for {@link #add}. */
    public void delete(String... records) throws IOException {
        update("delete", records);
    }

    private void update(String action, String... records) throws IOException {
        StringBuilder script = new StringBuilder("server 127.0.0.1 " + port + "\nzone example.org\nttl 1\n");
        Stream.of(records).forEach(record -> script.append("update %s %s\n".formatted(action, record)));
        run(
                "nsupdate",
                "-v",
                "-k",
                key.toString(),
                Files.writeString(directory.resolve("update"), script + "send\n")
                        .toString());
    }

    /** The IPv4 addresses of that name, also through aliases. */
    public List<InetAddress> addresses(String name) throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (Record record : new NameServerClient(new Endpoint("127.0.0.1", port))
                .query(name, Type.A, Optional.empty())
                .getSection(Section.ANSWER)) {
            if (record.getType() == Type.A) {
                addresses.add(DnsRecords.address(record));
            }
        }
        return addresses;
    }

    /** The TXT records of that name. */
    public List<String> texts(String name) throws IOException {
        return new NameServerClient(new Endpoint("127.0.0.1", port))
                .query(name, Type.TXT, Optional.empty()).getSection(Section.ANSWER).stream()
                        .map(DnsRecords::text)
                        .toList();
    }

    public Path key() {
        return key;
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        server.close();
    }
}
