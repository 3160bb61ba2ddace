package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.LocalHostnameReader;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.services.DiscoverySchema;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.HeartbeatSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Api;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Events;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Haproxy;
import org.bolabaden.outrider.core.config.settings.NodeSettings.HealthChecks;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Otlp;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Peers;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Traefik;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.RegistryRights;
import org.bolabaden.outrider.core.config.settings.StatusPageSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;

/** Describes watcher.yaml. */
public final class NodeSettingsSchema {
    private static final Key<String> NODE =
            Key.optional("node", ScalarSchemas.HOST, "This node's name. Default: the machine's host name.");
    private static final Key<Boolean> PUBLIC = Key.optional(
            "public",
            ScalarSchemas.truth("whether the node is public"),
            "Whether the internet reaches this node, directly or by a forwarded port, a tunnel or a load balancer. A"
                    + " node with peers must say it. Until then its sites are private, and it serves no other node's"
                    + " private site.");
    private static final Key<Path> SOURCE =
            FilePathSchemas.key("source", "The path of services.yaml.").byDefault(Path.of("services.yaml"));
    private static final Key<List<Template>> TEMPLATES = Key.optional(
            "templates",
            new ListSchema<>(TemplateSchema.SCHEMA, 0, "a list of templates"),
            "The files to write for the proxies.");
    private static final Key<HealthChecks> HEALTH_CHECKS = Key.optional(
            "health_checks",
            HealthChecksSchema.SCHEMA,
            "Health check settings: when a backend is up or down, and the defaults of all checks.");
    private static final Key<Haproxy> HAPROXY =
            Key.optional("haproxy", HaproxySchema.SCHEMA, "The HAProxy on this node.");
    private static final Key<Traefik> TRAEFIK =
            Key.optional("traefik", TraefikSchema.SCHEMA, "The Traefik on this node.");
    private static final Key<Path> STATE_DIR = FilePathSchemas.key(
                    "state_dir", "Where Outrider keeps what must survive a restart.")
            .byDefault(NodeSettings.USUAL_STATE_DIR);
    private static final Key<Api> API =
            Key.optional("api", ApiSchema.SCHEMA, "The HTTP interface: status page, API and metrics.");
    private static final Key<Peers> PEERS =
            Key.optional("peers", PeersSchema.SCHEMA, "The Outriders of the other nodes.");
    private static final Key<Events> EVENTS =
            Key.optional("events", EventLogFileSchema.SCHEMA, "A file for events, besides standard output.");
    private static final Key<Otlp> OTLP =
            Key.optional("otlp", OtlpSchema.SCHEMA, "Send metrics, traces and logs to a collector over OTLP.");
    private static final Key<List<NotificationReceiver>> NOTIFY =
            Key.optional("notify", NotifySchema.SCHEMA, "The receivers of alerts and recoveries.");
    private static final Key<HeartbeatSettings> HEARTBEAT = Key.optional(
            "heartbeat",
            NotifyTargetSchemas.HEARTBEAT,
            "An outside monitor, such as Healthchecks, that this node calls once a minute while it serves.");
    private static final Key<DnsSettings> DNS =
            Key.optional("dns", DnsSchema.SCHEMA, "This node's own public DNS records.");
    private static final Key<DiscoverySettings> DISCOVERY = Key.optional(
            "discovery",
            DiscoverySchema.OF_NODE,
            "Discover routes from containers' Traefik labels, and serve them on every node. `{}` is enough.");
    private static final Key<CertificateSettings> CERTIFICATES = Key.optional(
            "certificates",
            CertificatesSchema.SCHEMA,
            "Share certificates among the nodes and give them to the proxies. `{}` uses the other nodes'"
                    + " certificates.");
    private static final Key<StatusPageSettings> STATUS_PAGE =
            Key.optional("status_page", StatusPageSchema.SCHEMA, "A public status page and badges. Default: none.");
    private static final Key<RegistryRights> REGISTRY_MAY = Key.optional(
            "registry_may",
            RegistryRightsSchema.SCHEMA,
            "What services.yaml may do on this node besides naming services. Whatever is not listed is forbidden."
                    + " Default: nothing if distribution.yaml has a method, else everything.");

    public static final FixedKeyMappingSchema<NodeSettings> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping with this node's settings",
            List.of(
                    NODE,
                    PUBLIC,
                    SOURCE,
                    TEMPLATES,
                    HEALTH_CHECKS,
                    HAPROXY,
                    TRAEFIK,
                    API,
                    STATUS_PAGE,
                    PEERS,
                    OTLP,
                    EVENTS,
                    NOTIFY,
                    HEARTBEAT,
                    DNS,
                    DISCOVERY,
                    CERTIFICATES,
                    REGISTRY_MAY,
                    STATE_DIR),
            mapping -> new NodeSettings(
                    mapping.get(NODE).map(NodeName::new).orElseGet(LocalHostnameReader::read),
                    mapping.has(NODE),
                    mapping.get(SOURCE).orElseGet(() -> mapping.cursor().file().resolve(mapping.value(SOURCE))),
                    mapping.list(TEMPLATES),
                    mapping.get(HEALTH_CHECKS).orElse(HealthChecks.DEFAULT),
                    haproxy(mapping),
                    mapping.get(TRAEFIK).orElse(Traefik.DEFAULT),
                    mapping.get(API).orElse(Api.DEFAULT),
                    mapping.get(PEERS).orElse(Peers.DEFAULT),
                    mapping.get(OTLP).orElse(Otlp.NONE),
                    mapping.get(EVENTS).orElse(Events.DEFAULT),
                    mapping.list(NOTIFY),
                    mapping.get(DNS),
                    mapping.value(STATE_DIR),
                    mapping.get(REGISTRY_MAY),
                    mapping.get(DISCOVERY),
                    mapping.get(STATUS_PAGE),
                    mapping.get(CERTIFICATES),
                    mapping.get(HEARTBEAT),
                    mapping.get(PUBLIC)));

    private NodeSettingsSchema() {}

    /**
     * Following and observing are for a haproxy.cfg that its owner writes, so they exclude whatever writes for a proxy.
     */
    private static Haproxy haproxy(DecodedMapping mapping) {
        Haproxy haproxy = mapping.get(HAPROXY).orElse(Haproxy.NONE);
        if (haproxy.observed() && haproxy.socket().isEmpty()) {
            mapping.error(
                    HAPROXY,
                    "there is no HAProxy to observe, expected --haproxy SOCKET, haproxy.follow or haproxy.socket");
        }
        if (haproxy.observed() || haproxy.followed()) {
            String clash = "does not go with "
                    + (haproxy.observed() ? "--observe or haproxy.observe" : "--haproxy or haproxy.follow")
                    + ", expected one of the two";
            if (!mapping.list(TEMPLATES).isEmpty()) {
                mapping.error(TEMPLATES, clash);
            }
            mapping.error(DISCOVERY, clash);
            mapping.error(CERTIFICATES, clash);
        }
        return haproxy;
    }
}
