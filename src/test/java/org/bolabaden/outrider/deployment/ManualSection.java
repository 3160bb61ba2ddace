package org.bolabaden.outrider.deployment;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.deployment.ManualPage.Example;

/**
 * The sections whose examples slow tests type. Each ends at the next heading, and lists the languages of its blocks in
 * order, since the tests take blocks by their place. {@code ManualSectionTest} compares that list with the page.
 */
public enum ManualSection {
    BESIDE_HAPROXY("README.md", "Beside your HAProxy", "sh"),
    SIDECAR_ALONE("README.md", "The sidecar alone", "sh console"),
    FLEET("README.md", "A fleet", "sh yaml console"),
    MAKE_THE_FLEET("docs/get-started.md", "Install the fleet", "sh sh text"),
    START_A_CONTAINER("docs/get-started.md", "Start a container", "yaml sh sh"),
    FAILOVER("docs/get-started.md", "Test a failover", "sh sh text sh"),
    THIRD_HOST("docs/get-started.md", "A third host", "sh"),
    COPIES("docs/deploy.md", "High availability", "yaml"),
    UPDATE("docs/deploy.md", "Updates and zero-downtime deploys", "sh console"),
    ALL_HOSTS("docs/deploy.md", "Update all hosts", "sh"),
    MAINTENANCE("docs/deploy.md", "Maintenance mode", "console"),
    REBOOT("docs/deploy.md", "Reboot a host", "console console console"),
    LOCAL_SITE(ManualSection.EXAMPLES, "Keep a site local", "yaml console"),
    WITHOUT_LABELS("docs/deploy.md", "A service without labels", "sh sh"),
    MOVE_AN_APPLICATION("docs/deploy.md", "Move an application", "console console console console"),
    DATABASE("docs/databases.md", "Reach a database from every node", "yaml console yaml console"),
    SECOND_DATABASE(ManualSection.EXAMPLES, "A second database", "yaml console"),
    MOVE_A_DATABASE("docs/databases.md", "Move a database", "console"),
    REDIS("docs/databases.md", "Redis with Sentinel failover", "sh yaml console"),
    MOVE_THE_PRIMARY("docs/databases.md", "Move the primary", "console"),
    DYNAMIC_UPDATES("docs/certificates.md", "At BIND, Knot or PowerDNS", "sh yaml"),
    OWN_CA("docs/certificates.md", "Use your own CA", "console console console yaml yaml console"),
    WIREGUARD("docs/hosts.md", "A private network", "sh ini sh"),
    ADD_A_HOST("docs/hosts.md", "Add a host", "sh"),
    UPGRADE("docs/hosts.md", "Upgrade the fleet", "sh"),
    BACKUP("docs/hosts.md", "Back up a node", "sh"),
    RESTORE("docs/hosts.md", "Restore a node", "sh sh"),
    REMOVE_A_NODE("docs/hosts.md", "Remove a node", "sh"),
    NEW_ADDRESS("docs/hosts.md", "Give a node a new address", "sh sh"),
    PHONE("docs/status.md", "Alerting", "yaml sh text"),
    WRONG_LABEL(ManualSection.EXAMPLES, "A container is not served", "yaml console"),
    REDIS_FUNCTIONS("docs/troubleshooting.md", "Redis takes no writes", "sh"),
    NO_MAJORITY("docs/troubleshooting.md", "No Sentinel quorum", "sh"),
    NOREPLICAS("docs/troubleshooting.md", "Writes fail with NOREPLICAS", "sh"),
    NO_GOOD_REPLICA("docs/troubleshooting.md", "No good replica", "sh"),
    NO_KNOWN_REPLICA("docs/troubleshooting.md", "The Sentinels know no replica", "sh"),
    SENTINELS_NOT_FOLLOWED("docs/troubleshooting.md", "Outrider does not follow the Sentinels", "sh"),
    ONE_NODE_LEFT("docs/troubleshooting.md", "Only one node is left", "sh sh"),
    PASSWORD("docs/security.md", "Basic auth", "yaml console"),
    LOGIN_SERVER("docs/security.md", "Forward auth", "yaml yaml console"),
    STOLEN_NODE("docs/security.md", "If a node is stolen", "sh sh"),
    REDIS_BEHIND_HAPROXY("docs/own-proxies.md", "Redis behind your HAProxy", "haproxy yaml sh"),
    SIDECAR_FOLDER("docs/own-proxies.md", "The sidecar's folder", "sh"),
    OWN_TRAEFIK_FIRST("docs/own-proxies.md", "Set up the first host", "sh"),
    OWN_TRAEFIK_OTHERS("docs/own-proxies.md", "Add the other hosts", "sh text"),
    OWN_TRAEFIK_LINES("docs/own-proxies.md", "Configure each Traefik", "sh console"),
    LEGO("docs/certificates.md", "Wildcards at any DNS provider", "sh"),
    WITHOUT_DOCKER("docs/own-proxies.md", "Without Docker", "sh yaml sh"),
    ONE_SERVICES_YAML("docs/own-proxies.md", "Several nodes from one services.yaml", "yaml yaml yaml sh"),
    CLOUDFLARE("docs/recipes.md", "Behind Cloudflare", "yaml yaml"),
    FLOATING_ADDRESS("docs/recipes.md", "A floating IP", "text"),
    ERROR_PAGES("docs/recipes.md", "Custom error pages", "yaml yaml yaml text"),
    SABLIER("docs/recipes.md", "Scale to zero", "yaml yaml"),
    FIRST_HOST("docs/reference/installer.md", "The first host", "sh"),
    BROUGHT_EXECUTABLE("docs/reference/installer.md", "An executable from another machine", "sh sh"),
    BROUGHT_IMAGE("docs/reference/installer.md", "An image from another machine", "sh sh"),
    WRITTEN_LOGINS("docs/reference/services.md", "Authentication", "yaml"),
    REDIS_SETTINGS("docs/reference/services.md", "Redis", "yaml text"),
    MAINTENANCE_WINDOW("docs/reference/services.md", "Maintenance windows", "yaml"),
    API_TLS("docs/reference/http-api.md", "TLS", "console yaml console"),
    DEMO("src/test/resources/manual/demo.md", "What the demo prints", "text text text text text text text text"),
    SECOND_COPY(
            ManualSection.EXAMPLES,
            "A second copy",
            "yaml console console yaml console console yaml yaml yaml console"),
    COPIES_BY_HEADER(ManualSection.EXAMPLES, "Copies by a header", "yaml yaml console yaml console yaml yaml console"),
    STOPPED_SITE(
            ManualSection.EXAMPLES,
            "A stopped site",
            "yaml console console console yaml console console yaml console yaml console console"),
    MORE_LOGINS(ManualSection.EXAMPLES, "Logins without labels, and an allowlist", "yaml text console yaml console"),
    FIRST_DATABASE(ManualSection.EXAMPLES, "A first database", "yaml console"),
    BEFORE_THE_MOVES(ManualSection.EXAMPLES, "Before the moves", "yaml console"),
    AFTER_THE_MOVES(ManualSection.EXAMPLES, "After the moves", "console"),
    SIDECAR_FAILOVER(ManualSection.EXAMPLES, "The sidecar's failover", "console"),
    PRIMARY_EXPLAINED(ManualSection.EXAMPLES, "The primary explained", "console"),
    TUNNEL_ADDRESS(ManualSection.EXAMPLES, "The address behind a tunnel", "yaml console"),
    REMOTE_DRAIN(ManualSection.EXAMPLES, "A drain from another node", "console"),
    ERROR_PAGE_SHOWN(ManualSection.EXAMPLES, "An error page", "yaml console"),
    SLEEP_AND_WAKING(ManualSection.EXAMPLES, "Sleep and waking", "console");

    private static final String EXAMPLES = "src/test/resources/manual/examples.md";

    private final String page;
    private final String heading;
    private final String languages;

    ManualSection(String page, String heading, String languages) {
        this.page = page;
        this.heading = heading;
        this.languages = languages;
    }

    public Path page() {
        return Path.of(page);
    }

    List<String> expectedLanguages() {
        return List.of(languages.split(" "));
    }

    public String text() {
        return ManualPage.section(page(), heading);
    }

    public List<Example> examples() {
        return ManualPage.of(page(), text()).examples();
    }

    /** Its blocks in that language, such as {@code yaml compose}. */
    public List<String> blocks(String language) {
        return examples().stream()
                .filter(example -> example.language().equals(language))
                .map(Example::text)
                .toList();
    }

    /** Its blocks of commands, without the last line break, so that a test can add an option. */
    public List<String> steps() {
        return blocks("sh").stream().map(String::stripTrailing).toList();
    }

    /** Its first block that is no command: a file, or an output. */
    public String file() {
        return examples().stream()
                .filter(example -> !example.language().matches("sh|console"))
                .findFirst()
                .orElseThrow()
                .text();
    }
}
