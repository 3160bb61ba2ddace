package org.bolabaden.outrider.features.outputs.render.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * The logins in a {@code basic_auth} file. A file that cannot be read has none, so that no client gets in.
 *
 * @param hashes the password hashes, by user
 * @param faults the file's faults, which quote nothing of its content
 */
public record BasicAuthFile(Map<String, String> hashes, List<String> faults) {
    static final BasicAuthFile NOBODY = new BasicAuthFile(Map.of(), List.of());

    private static final int MAX = 1 << 20;
    private static final int MAX_FAULTS = 5;
    private static final String BCRYPT = "\\$2[aby]\\$(0[4-9]|1[0-9])\\$[./A-Za-z0-9]{53}";
    private static final Pattern OF_HAPROXY =
            Pattern.compile(BCRYPT + "|\\$[156]\\$(rounds=[0-9]{4,6}\\$)?[./A-Za-z0-9]{1,16}\\$[./A-Za-z0-9]{22,86}");
    private static final Pattern OF_TRAEFIK =
            Pattern.compile(BCRYPT + "|\\$(apr)?1\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22}|\\{SHA}[+/A-Za-z0-9]{27}=");
    private static final Pattern LOGIN = Pattern.compile("([\\p{L}\\p{N}._@+-]{1,128}):(\\S+)");

    /** Reads the login files of these services, each once, keeping the logins that this proxy can verify. */
    public static Map<Path, BasicAuthFile> readAll(Collection<Service> services, ProxyKind proxy) {
        Map<Path, BasicAuthFile> all = new TreeMap<>();
        services.forEach(service -> service.site()
                .access()
                .users()
                .ifPresent(file -> all.computeIfAbsent(file, unread -> read(file, proxy))));
        return all;
    }

    /** Returns the faults that the services' login files have for the proxies of this node. */
    public static List<String> faultsOf(Collection<Service> services, NodeSettings settings) {
        return settings.templates().stream()
                .filter(template -> template.kind().matches("builtin:.*-http"))
                .map(ProxyKind::of)
                .flatMap(proxy -> readAll(services, proxy).values().stream())
                .flatMap(file -> file.faults.stream())
                .distinct()
                .toList();
    }

    private static BasicAuthFile read(Path file, ProxyKind proxy) {
        try {
            return parse(file, SecretFile.read(file, MAX), proxy);
        } catch (IOException unreadable) {
            return new BasicAuthFile(
                    Map.of(),
                    List.of("basic_auth: " + unreadable.getMessage()
                            + "; all clients are refused until it can be read"));
        }
    }

    static BasicAuthFile parse(Path file, String text, ProxyKind proxy) {
        Map<String, String> hashes = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int at = 0; at < lines.size(); at++) {
            // A line that was copied from a Compose file has its dollar signs doubled.
            Matcher login = LOGIN.matcher(lines.get(at).replace("$$", "$"));
            if (login.matches()
                    && (proxy == ProxyKind.HAPROXY ? OF_HAPROXY : OF_TRAEFIK)
                            .matcher(login.group(2))
                            .matches()) {
                hashes.put(login.group(1), login.group(2));
            } else if (!lines.get(at).isEmpty() && !lines.get(at).startsWith("#") && faults.size() < MAX_FAULTS) {
                faults.add("basic_auth: " + file + ":" + (at + 1) + ": is not a user and password hash that "
                        + (proxy == ProxyKind.HAPROXY ? "HAProxy" : "Traefik")
                        + " can verify, so this login does not work; expected a line of htpasswd -B");
            }
        }
        if (hashes.isEmpty() && faults.isEmpty()) {
            faults.add("basic_auth: " + file
                    + ": lists no user, so all clients are refused; expected a line of htpasswd -B");
        }
        return new BasicAuthFile(hashes, faults);
    }

    @Override
    public String toString() {
        return hashes.size() + " logins";
    }
}
