package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.process.Programs;

/**
 * Turns a service of compose.yaml into a command that does what Docker would do, and then becomes the service's
 * program.
 *
 * <p>All mounts are made in a mount namespace that ends with the program, and below no directory that a test removes.
 */
public final class ContainerScript {
    /** Docker's name for it is host-gateway. */
    public static final String HOST_GATEWAY = "172.17.0.1";

    /**
     * The container's root is mounted over this directory. It exists wherever a fleet runs, and no mount needs its
     * files.
     */
    private static final String ROOT = "/run/netns";

    private static final String PATH = "/opt/bin:" + Programs.pathOfHosts();

    private static final Set<String> APPLIED = Set.of(
            ("cap_add cap_drop command dns dns_opt dns_search entrypoint environment extra_hosts group_add mem_limit"
                            + " network_mode read_only secrets security_opt tmpfs ulimits user volumes working_dir")
                    .split(" "));

    /** The tests start, watch and stop the programs themselves. */
    private static final Set<String> IGNORED =
            Set.of("build", "healthcheck", "image", "logging", "profiles", "restart", "stop_grace_period");

    private static final String FUNCTIONS = """
            set -eu
            umask 022
            root=%s
            bind() { # SOURCE TARGET ro|rw
                if [ -d "$1" ]; then mkdir -p "$root$2"; elif [ ! -e "$root$2" ]; then mkdir -p "$root${2%%/*}"; : >"$root$2"; fi
                mount -n --rbind -o "$3" "$1" "$root$2"
            }
            memory() { # TARGET OPTIONS
                mkdir -p "$root$1"
                mount -n -t tmpfs -o "$2" tmpfs "$root$1"
            }
            limit() { # NAME SOFT HARD: a machine that forbids raising the limit gives what it has
                most=$(prlimit "--$1" --noheadings --raw --output HARD)
                prlimit --pid $$ "--$1=$2:$3" 2>/dev/null || prlimit --pid $$ "--$1=$(($2 < most ? $2 : most)):$most"
            }
            memory '' mode=755
            mkdir -p "$root/proc" "$root/opt/bin" "$root/etc/ssl/certs"
            mkdir -m 1777 "$root/tmp"
            mount -n -t proc proc "$root/proc"
            for path in /usr /bin /sbin /lib /lib64 /etc/alternatives; do
                if [ -L $path ]; then cp -P $path "$root$path"; elif [ -d $path ]; then bind $path $path ro; fi
            done
            for path in /dev/null /dev/random /dev/urandom; do bind $path $path rw; done
            memory /dev/shm mode=1777,size=64m
            ln -s /proc/self/fd "$root/dev/fd"
            echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
            printf 'root:x:0:0::/root:/bin/sh\\noutrider:x:65532:65532::/var/lib/outrider:/bin/false\\n' >"$root/etc/passwd"
            """.formatted(ROOT);

    private final JsonNode service;
    private final Path host;
    private final List<String> lines = new ArrayList<>();

    /** @param host the directory that stands for the host's root */
    ContainerScript(JsonNode service, Path host) {
        this.service = service;
        this.host = host;
        service.fieldNames().forEachRemaining(key -> require(APPLIED.contains(key) || IGNORED.contains(key), key));
    }

    /** The command that runs those words in a container of the service. */
    List<String> command(Image image, JsonNode secrets, List<String> words) {
        writeNetworkFiles();
        mountVolumes(secrets);
        addImage(image);
        mountBootId();
        service.path("ulimits").properties().forEach(limit -> limit(limit.getKey(), limit.getValue()));
        String directory = service.path("working_dir").asText("/");
        lines.add("mkdir -p \"$root\"" + quoted(directory));
        if (service.path("read_only").asBoolean()) {
            lines.add("mount -n -o remount,bind,ro \"$root\"");
        }
        lines.add("exec unshare --root \"$root\" --wd " + quoted(directory) + " \"$@\"");
        return Stream.of(
                        namespaces(),
                        List.of("sh", "-c", FUNCTIONS + String.join("\n", lines), "container"),
                        privileges(),
                        environment(image),
                        words)
                .flatMap(List::stream)
                .toList();
    }

    private List<String> namespaces() {
        String network = service.path("network_mode").asText();
        require(network.equals("host") || network.equals("none"), "network_mode: " + network);
        if (network.equals("host")) {
            return List.of("unshare", "--mount", "--propagation=private");
        }
        lines.addFirst("ip link set lo up");
        return List.of("unshare", "--mount", "--propagation=private", "--net");
    }

    /**
     * Docker copies the host's files, and adds what the service says. With extra hosts it leaves out the host's own
     * names.
     */
    private void writeNetworkFiles() {
        for (String file : List.of("/etc/hosts", "/etc/resolv.conf", InstalledNode.TRUSTED)) {
            lines.add("cat " + quoted(host + file) + " >\"$root\"" + file);
        }
        if (service.has("extra_hosts")) {
            lines.add("echo '127.0.0.1 localhost' >\"$root\"/etc/hosts");
        }
        for (String entry : texts("extra_hosts")) {
            String[] parts = entry.split("[=:]", 2);
            append("/etc/hosts", parts[1].replace("host-gateway", HOST_GATEWAY) + " " + parts[0]);
        }
        replaceInResolver(
                "nameserver", texts("dns").stream().map("nameserver "::concat).toList());
        Map.of("dns_search", "search", "dns_opt", "options").forEach((key, word) -> {
            if (service.has(key)) {
                replaceInResolver(word, List.of(word + " " + String.join(" ", texts(key))));
            }
        });
    }

    private void replaceInResolver(String word, List<String> entries) {
        if (!entries.isEmpty()) {
            lines.add("sed -i '/^" + word + " /d' \"$root\"/etc/resolv.conf");
            entries.forEach(entry -> append("/etc/resolv.conf", entry));
        }
    }

    private void append(String file, String line) {
        lines.add("echo " + quoted(line) + " >>\"$root\"" + file);
    }

    /** Sorted by target, so that a mount inside another one comes after it. */
    private void mountVolumes(JsonNode secrets) {
        Map<String, String> mounts = new TreeMap<>();
        for (JsonNode volume : service.path("volumes")) {
            String target = volume.path("target").asText();
            String type = volume.path("type").asText();
            if (type.equals("tmpfs")) {
                mounts.put(
                        target,
                        call(
                                "memory",
                                target,
                                "noexec,nosuid,nodev,size="
                                        + volume.at("/tmpfs/size").asText("50%")));
                continue;
            }
            require(type.equals("bind"), "a volume of the type " + type);
            String mode = volume.path("read_only").asBoolean() ? "ro" : "rw";
            mounts.put(target, call("bind", host + volume.path("source").asText(), target, mode));
        }
        for (String tmpfs : texts("tmpfs")) {
            String[] parts = (tmpfs + ":").split(":", -1);
            mounts.put(parts[0], call("memory", parts[0], "noexec,nosuid,nodev," + parts[1]));
        }
        for (JsonNode secret : service.path("secrets")) {
            String name = secret.path("source").asText();
            String target = Path.of("/run/secrets")
                    .resolve(secret.path("target").asText(name))
                    .toString();
            mounts.put(
                    target, call("bind", host + secrets.path(name).path("file").asText(), target, "ro"));
        }
        lines.addAll(mounts.values());
    }

    /**
     * The directories above these mounts are new, so the container's user reaches a build in a closed home directory.
     */
    private void addImage(Image image) {
        image.files().stream()
                .filter(path -> !path.startsWith("/usr") && Files.exists(path))
                .forEach(path -> lines.add(call("bind", path.toString(), path.toString(), "ro")));
        Programs.listed().ifPresent(links -> lines.add(call("bind", links, links, "ro")));
        image.onPath().forEach(program -> lines.add("ln -s " + quoted(program.toString()) + " \"$root\"/opt/bin/"));
    }

    private void mountBootId() {
        Path id = host.resolve(FleetNode.BOOT_ID);
        if (Files.exists(id)) {
            lines.add(call("bind", id.toString(), FleetNode.KERNELS_BOOT_ID, "ro"));
        }
    }

    private void limit(String name, JsonNode limit) {
        String both = limit.asText();
        lines.add(call(
                "limit",
                name,
                limit.path("soft").asText(both),
                limit.path("hard").asText(both)));
    }

    private List<String> privileges() {
        require(texts("cap_drop").equals(List.of("ALL")), "a cap_drop other than ALL");
        String[] user = service.path("user").asText("0:0").split(":");
        String capabilities = texts("cap_add").stream()
                .map(name -> ",+" + name.toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        List<String> words = new ArrayList<>(List.of("setpriv", "--reuid=" + user[0], "--regid=" + user[1]));
        words.add(service.has("group_add") ? "--groups=" + String.join(",", texts("group_add")) : "--clear-groups");
        words.addAll(List.of("--inh-caps=-all", "--bounding-set=-all" + capabilities));
        for (String option : texts("security_opt")) {
            if (option.equals("no-new-privileges:true")) {
                words.add("--no-new-privs");
            } else {
                // These programs get no label of SELinux in any case.
                require(option.equals("label=disable"), option);
            }
        }
        return words;
    }

    private List<String> environment(Image image) {
        Map<String, String> variables = new TreeMap<>(Map.of("PATH", PATH, "HOME", "/root"));
        variables.putAll(image.environment());
        service.path("environment")
                .properties()
                .forEach(one -> variables.put(one.getKey(), one.getValue().asText()));
        List<String> words = new ArrayList<>(List.of("env", "-i"));
        variables.forEach((name, value) -> words.add(name + "=" + value));
        return words;
    }

    private List<String> texts(String key) {
        return service.path(key).valueStream().map(JsonNode::asText).toList();
    }

    private static String call(String function, String... arguments) {
        return function + " "
                + Stream.of(arguments).map(ContainerScript::quoted).collect(Collectors.joining(" "));
    }

    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    private static void require(boolean known, String what) {
        if (!known) {
            throw new AssertionError(
                    "compose.yaml has " + what + ", which the tests do not apply: add it to ContainerScript");
        }
    }
}
