package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.services.AccessControlSchema;
import org.bolabaden.outrider.core.config.load.services.SiteSchema;
import org.bolabaden.outrider.core.config.settings.HaproxyAddressNormalizer;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Haproxy;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.OneOrListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.support.names.HostName;

/** Describes {@code haproxy:}. */
public final class HaproxySchema {
    private static final Pattern PARAMETERS = Pattern.compile(".*\\s(mode|level|user|group|expose-fd)\\s.*");

    private static final Schema<String> SOCKET_SCHEMA = ScalarSchema.text(
                    "a socket",
                    "the path of a UNIX socket, or host:port",
                    text -> Optional.of(HaproxyAddressNormalizer.socket(text)).filter(HaproxySchema::isSocket),
                    schema -> schema.put("minLength", 1).put("maxLength", 1024))
            .then((socket, cursor) -> Optional.of(
                    isPath(socket.value())
                            ? cursor.file().resolve(Path.of(socket.value())).toString()
                            : socket.value()));
    private static final ScalarSchema<String> BIND_SCHEMA = ScalarSchemas.matching(
                    "a bind",
                    "an address to bind such as :80, 10.8.0.1:80 or [::]:80",
                    "(ipv[46]@|tcp[46]?@)?(\\*|::|\\[[0-9A-Fa-f:.]{2,45}\\]|[A-Za-z0-9_.-]{1,253})?:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])")
            .map(HaproxyAddressNormalizer::bind);

    private static final Key<String> SOCKET =
            Key.optional("socket", SOCKET_SCHEMA, "HAProxy's runtime socket. Without it Outrider manages no HAProxy.");
    private static final Key<String> FOLLOW = Key.optional(
            "follow",
            SOCKET_SCHEMA,
            "HAProxy's runtime socket; set this key instead of `socket`."
                    + " Each backend of that HAProxy becomes a service, as with run --haproxy.");
    private static final Key<Boolean> OBSERVE = ScalarSchemas.flag(
            "observe", false, "Change nothing in HAProxy, and say what would be changed, as with run --observe.");
    private static final Key<String> MASTER_SOCKET = Key.optional(
            "master_socket",
            SOCKET_SCHEMA,
            "The socket of HAProxy's master process (haproxy -W -S), for reloads and for the sessions of old workers."
                    + " Default: for those sessions alone, the UNIX socket in the arguments of a master that Outrider can see.");
    private static final Key<String> HTTP_BIND = Key.optional(
            "http_bind",
            BIND_SCHEMA,
            Haproxy.NONE.httpBind(),
            "Where builtin:haproxy-http binds HTTP. A port alone is bound for IPv4 and IPv6.");
    private static final Key<String> HTTPS_BIND = Key.optional(
            "https_bind", BIND_SCHEMA, Haproxy.NONE.httpsBind(), "Where builtin:haproxy-http binds HTTPS.");
    private static final Key<Path> CERTIFICATE = Key.optional(
            "certificate", FilePathSchemas.PLAIN_SCHEMA, "The certificate for HTTPS, or a directory of them.");
    private static final Key<List<String>> TCP_BIND = Key.optional(
            "tcp_bind",
            new OneOrListSchema<>(ScalarSchemas.matching(
                            "an address to bind",
                            "an IP address such as 10.8.0.1 or [::], or * for all of IPv4",
                            "\\*|\\[[0-9A-Fa-f:.]{2,45}\\]|[0-9]{1,3}(\\.[0-9]{1,3}){3}")
                    .onlyIf(text -> text.equals("*") || HostName.isAddress(text.replaceAll("[\\[\\]]", "")))),
            "The address, or a list of addresses, on which builtin:haproxy-tcp binds the ports of tcp services. Default: all,"
                    + " IPv4 and IPv6. At any address, a port without `public` takes only private clients.");
    private static final Key<Path> PROGRAM = Key.optional(
            "program",
            FilePathSchemas.PLAIN_SCHEMA,
            "The haproxy executable that validates configuration files. Default: on the PATH, or /usr/sbin/haproxy.");
    private static final Key<String> LOG = Key.optional(
            "log",
            ScalarSchemas.matching(
                    "a log target",
                    "stdout, stderr, the path of a UNIX socket such as /dev/log, or address:port of a syslog server",
                    "stdout|stderr|/[A-Za-z0-9/._+@:,=-]{1,1023}|(\\[[0-9A-Fa-f:.]{2,45}\\]|[A-Za-z0-9_.-]{1,253}):[1-9][0-9]{0,4}"),
            "Where HAProxy writes its access log: stdout, /dev/log or a syslog server. Default: where your own global"
                    + " and defaults sections say.");
    private static final Key<Path> CONFIG = Key.optional(
            "config",
            FilePathSchemas.PLAIN_SCHEMA,
            "The haproxy.cfg that HAProxy runs with, or its directory. Needed to add servers and to copy its health"
                    + " checks if HAProxy"
                    + " runs in another container.");

    private static final Key<List<String>> TRUSTED_PROXIES = Key.optional(
            "trusted_proxies",
            new ListSchema<>(AccessControlSchema.ADDRESS, 0, "a list of addresses such as [10.8.0.0/24], or []"),
            "The proxies in front of builtin:haproxy-http. HAProxy removes the forwarded headers of all other clients,"
                    + " such as X-Forwarded-For and X-Real-Ip. Default: [], which trusts none.");

    static final Schema<Haproxy> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {socket: /run/haproxy/admin.sock}",
            List.of(
                    SOCKET,
                    FOLLOW,
                    OBSERVE,
                    MASTER_SOCKET,
                    HTTP_BIND,
                    HTTPS_BIND,
                    CERTIFICATE,
                    TCP_BIND,
                    PROGRAM,
                    LOG,
                    CONFIG,
                    SiteSchema.ACCEPT_PROXY,
                    TRUSTED_PROXIES),
            mapping -> new Haproxy(
                    mapping.get(FOLLOW).or(() -> mapping.get(SOCKET)),
                    mapping.get(MASTER_SOCKET),
                    mapping.value(HTTP_BIND),
                    mapping.value(HTTPS_BIND),
                    mapping.get(CERTIFICATE),
                    new TcpBindAddresses(mapping.list(TCP_BIND)),
                    mapping.get(PROGRAM),
                    mapping.get(LOG),
                    mapping.get(CONFIG),
                    mapping.list(SiteSchema.ACCEPT_PROXY),
                    mapping.get(TRUSTED_PROXIES),
                    mapping.get(FOLLOW).isPresent(),
                    mapping.value(OBSERVE)));

    private HaproxySchema() {}

    /** Returns whether a socket's address is a path. It is one unless it has the form host:port. */
    public static boolean isPath(String socket) {
        return socket.indexOf('/') >= 0 || socket.indexOf(':') < 0;
    }

    /**
     * Accepts a path or host:port. It refuses abns@, fd@ and the like, which another process cannot connect to, and a
     * whole line of haproxy.cfg.
     */
    private static boolean isSocket(String text) {
        boolean closed = text.indexOf('@') >= 0 && text.indexOf('/') < 0;
        if (closed || PARAMETERS.matcher(text).matches()) {
            return false;
        }
        return isPath(text)
                ? FilePathSchemas.WRITTEN.parse(text).isPresent()
                : ScalarSchemas.ENDPOINT.parse(text).isPresent();
    }
}
