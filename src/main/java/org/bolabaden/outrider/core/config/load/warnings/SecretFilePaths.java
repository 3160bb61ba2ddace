package org.bolabaden.outrider.core.config.load.warnings;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** Lists the files that hold secrets, by the settings that name them. */
public final class SecretFilePaths {
    private final Map<String, Path> paths = new TreeMap<>();

    private SecretFilePaths() {}

    /** Returns all secret files that this node reads, except those of distribution.yaml. */
    public static Map<String, Path> of(NodeSettings settings, Registry registry) {
        SecretFilePaths found = new SecretFilePaths();
        found.add("api.token_file", settings.api().tokenFile());
        found.add("api.read_token_file", settings.api().readTokenFile());
        found.add("api.tls.key_file", settings.api().tls().map(tls -> tls.own().key()));
        found.add("peers.token_file", settings.peers().tokenFile());
        found.add("peers.key_file", settings.peers().credentials().map(HealthCheckTlsSettings.Credentials::key));
        settings.peers().store().ifPresent(found::collect);
        found.add("otlp.headers_file", settings.otlp().headersFile());
        found.add(
                "certificates.external_account.key_file",
                settings.certificates()
                        .flatMap(CertificateSettings::externalAccount)
                        .map(CertificateSettings.ExternalAccount::keyFile));
        settings.dns().ifPresent(dns -> found.collect(dns.provider()));
        settings.receivers().forEach(receiver -> found.collect("notify." + receiver.name(), receiver.target()));
        settings.heartbeat().ifPresent(heartbeat -> found.add("heartbeat.url_file", heartbeat.url()));
        registry.services().values().forEach(found::collect);
        registry.entries().forEach((name, entry) -> {
            if (entry.primary().orElse(null) instanceof PrimaryDetectionMethod.Sentinels sentinels) {
                found.collect("tcp." + name, sentinels.settings());
            }
        });
        return Collections.unmodifiableMap(found.paths);
    }

    private void collect(PeerStateStoreSettings store) {
        String path = "peers." + (store instanceof PeerStateStoreSettings.Etcd ? "etcd" : "redis");
        add(path + ".password_file", store.login().map(LoginCredentials::passwordFile));
        add(path + ".key", store.credentials().map(HealthCheckTlsSettings.Credentials::key));
    }

    private void collect(DnsSettings.Provider provider) {
        switch (provider) {
            case DnsSettings.Cloudflare cloudflare -> {
                add("dns.token_file", cloudflare.tokenFile());
                add("dns.secrets", Optional.of(cloudflare.secrets()));
            }
            case DnsSettings.Rfc2136 server -> add("dns.key_file", server.keyFile());
        }
    }

    private void collect(String path, NotificationReceiver.Target target) {
        switch (target) {
            case NotificationReceiver.Webhook hook -> {
                add(path + ".url_file", hook.url());
                add(path + ".token_file", hook.token().map(NotificationReceiver.Token::file));
                add(path + ".signature_file", hook.signatureFile());
            }
            case NotificationReceiver.Ntfy ntfy -> {
                add(path + ".url_file", ntfy.url());
                add(path + ".token_file", ntfy.tokenFile());
            }
            case NotificationReceiver.Discord discord -> add(path + ".url_file", discord.url());
            case NotificationReceiver.Slack slack -> add(path + ".url_file", slack.url());
            case NotificationReceiver.Channel channel -> {
                add(path + ".url_file", channel.url());
                add(path + ".token_file", channel.tokenFile());
            }
            case NotificationReceiver.Email email ->
                add(path + ".password_file", email.login().map(LoginCredentials::passwordFile));
        }
    }

    private void collect(Service service) {
        String path = service.section().key() + "." + service.name();
        service.sentinel().ifPresent(sentinel -> collect(path, sentinel));
        service.backends().forEach(backend -> collect(path + ".check", backend.check()));
    }

    private void collect(String path, SentinelSettings sentinel) {
        add(path + ".sentinel.password-file", sentinel.redis().map(LoginCredentials::passwordFile));
        add(path + ".sentinel.sentinel-password-file", sentinel.login().map(LoginCredentials::passwordFile));
    }

    private void collect(String path, HealthCheckDefinition check) {
        if (check instanceof HealthCheckDefinition.Several several) {
            several.parts().forEach(part -> collect(path, part));
        } else if (check instanceof HealthCheckDefinition.Redis redis) {
            add(path + ".password-file", redis.login().map(LoginCredentials::passwordFile));
        }
    }

    private void add(String setting, NotificationReceiver.Address address) {
        if (address instanceof NotificationReceiver.Address.InFile in) {
            add(setting, Optional.of(in.file()));
        }
    }

    private void add(String setting, Optional<Path> file) {
        file.ifPresent(path -> paths.put(setting, path));
    }
}
