#!/usr/bin/python3 -S
"""Stands in for the command docker on a host of host.sh, as far as the installer's scripts use it.

The real Compose reads the files. The containers of Outrider, HAProxy and Redis run the real programs, as compose.yaml's users and with its
mounts. Traefik's container answers at port 443 and notes the traefik.yml that it started with. All others run nothing.
A file /run/docker/hold makes `compose up` wait, after it has made /run/docker/held.
"""

import json
import os
import re
import shlex
import signal
import subprocess
import sys
import time

HOME = "/run/docker"
COMPOSE = "com.docker.compose."


def stored(kind):
    os.makedirs(f"{HOME}/{kind}", exist_ok=True)
    found = []
    for name in sorted(os.listdir(f"{HOME}/{kind}"), reverse=True):
        try:
            with open(f"{HOME}/{kind}/{name}") as file:
                found.append(json.load(file))
        except FileNotFoundError:
            pass
    return found


def store(kind, thing):
    os.makedirs(f"{HOME}/{kind}", exist_ok=True)
    with open(f"{HOME}/draft{os.getpid()}", "w") as file:
        json.dump(thing, file)
    os.rename(file.name, f"{HOME}/{kind}/{thing['key']}")


def find(name, *kinds):
    for kind in kinds:
        for thing in stored(kind):
            if name in (thing["key"], thing["Names"]):
                return thing
    sys.exit(f"Error: No such object: {name}")


def take(words, option):
    """Removes each use of the option from the words, and returns the values."""
    values = []
    while option in words:
        at = words.index(option)
        values.append(words[at + 1])
        del words[at : at + 2]
    return values


def names(words):
    return [word for word in words if not word.startswith("-")]


def show(template, thing):
    def field(match):
        label = re.search('"(.*?)"', match[1])
        return thing["labels"].get(label[1], "") if label else str(thing[match[1][1:]])

    print(re.sub("{{(.*?)}}", field, template))


def add_image(name, identity):
    repository, tag = name.rsplit(":", 1)
    labels = {"org.opencontainers.image.version": identity}
    store("images", dict(key=name.replace("/", "_"), Names=name, Repository=repository, Tag=tag, Id=identity, labels=labels))


def as_user(service):
    user, group = service["user"].split(":")
    return ["setpriv", "--reuid", user, "--regid", group, "--groups", ",".join(service.get("group_add", [group]))]


def redis_program(service):
    """Gives the program a root of its own, which has /data."""
    script = (
        f"mkdir -p {HOME}/root; mount -t tmpfs -o mode=755 none {HOME}/root; cd {HOME}/root; mkdir data; "
        "for part in bin dev etc lib lib64 proc usr; do if [ -d /$part ]; then mkdir $part; mount --rbind /$part $part; fi; done; "
        f"mount --bind {service['volumes'][0]['source']} data; exec chroot . /usr/bin/env PATH=/usr/bin {shlex.join(as_user(service) + service['command'])}"
    )
    return ["unshare", "--mount", "sh", "-ec", script]


def program(name, service):
    if name in ("redis", "sentinel") and "command" in service:
        return redis_program(service)
    if name == "traefik":
        return ["socat", "TCP-LISTEN:443,fork,reuseport,reuseaddr", "EXEC:cat"]
    if name not in ("outrider", "haproxy"):
        return ["sleep", "infinity"]
    mounts = "".join(f"mkdir -p {one['target']}; mount --bind {one['source']} {one['target']}; " for one in service["volumes"])
    if service.get("secrets"):
        mounts += "mkdir -p /run/secrets; cp -p /etc/bolabaden/secrets/redis_password /run/secrets; "
    words = as_user(service) + (service.get("command") or [f"{HOME}/outrider", "run"])
    return ["unshare", "--mount", "sh", "-ec", f"cd /; {mounts} exec {shlex.join(words)}"]


def start(name, service, labels):
    same = [one["Names"] for one in stored("containers") if one["labels"][COMPOSE + "service"] == name]
    title = f"{labels[COMPOSE + 'project']}-{name}-{len(same) + 1}"
    with open(f"{HOME}/{name}.log", "a") as log:
        process = subprocess.Popen(program(name, service), stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
    key = f"{time.monotonic_ns() // 1000:012x}"
    container = dict(key=key, ID=key, Names=title, Image=service["image"], State="running", Status="Up (healthy)", Command=name)
    container |= {"State.Pid": process.pid, "State.Running": "true", "State.Restarting": "false", "State.Health.Status": "healthy"}
    container |= dict(RestartCount=0, Ports="", service=service, labels=labels | {COMPOSE + "service": name, COMPOSE + "oneoff": "False"})
    if name == "traefik":
        with open(service["volumes"][0]["source"] + "/traefik.yml") as file:
            container["Settings"] = file.read()
    if name == "outrider":
        container["labels"] |= find(service["image"], "images")["labels"]
    store("containers", container)


def stop(container):
    try:
        os.killpg(container["State.Pid"], signal.SIGKILL)
    except ProcessLookupError:
        pass
    store("containers", container | {"State": "exited", "Status": "Exited", "State.Running": "false"})


def inside(container, words):
    command = [f"{HOME}/outrider" if words[0].endswith("outrider") else words[0]] + words[1:]
    return ["nsenter", "-m", "-t", str(container["State.Pid"])] + as_user(container["service"]) + command


def await_outrider():
    until = time.monotonic() + 90
    check = inside(find("bolabaden-outrider-1", "containers"), ["outrider", "status", "--live"])
    while not subprocess.getoutput("ss -Hltn 'sport = :9180'") or subprocess.run(check, capture_output=True).returncode:
        if time.monotonic() > until:
            sys.exit(subprocess.getoutput(f"tail {HOME}/outrider.log"))
        time.sleep(0.3)


def compose_up(real, words):
    while os.path.exists(f"{HOME}/hold"):
        open(f"{HOME}/held", "w").close()
        time.sleep(0.1)
    project = json.loads(subprocess.check_output(real + ["config", "--format", "json"]))
    hashes = dict(line.split() for line in subprocess.check_output(real + ["config", "--hash", "*"], text=True).splitlines())
    scaled = [scale.split("=")[0] for scale in take(words, "--scale")]
    for name in scaled or project["services"]:
        present = [one for one in stored("containers") if one["labels"][COMPOSE + "service"] == name]
        if present and not scaled:
            if present[0]["State"] == "running" and present[0]["labels"][COMPOSE + "config-hash"] == hashes[name]:
                continue
            docker("rm", ["-f", present[0]["key"]])
        labels = {"project": project["name"], "project.working_dir": os.getcwd(), "config-hash": hashes[name]}
        start(name, project["services"][name], {COMPOSE + key: value for key, value in labels.items()})
        if name == "outrider":
            await_outrider()


def compose(words):
    real = [f"{HOME}/compose"] + [f"{option}={value}" for option in ("--env-file", "--project-directory") for value in take(words, option)]
    if words[0] in ("version", "config"):
        os.execv(real[0], real + words)
    elif words[0] == "up":
        compose_up(real, words)
    elif words[0] == "restart":
        docker("restart", [f"bolabaden-{words[1]}-1"])
        if words[1] == "outrider":
            await_outrider()
    elif words[0] == "exec":
        docker("exec", [f"bolabaden-{words[2]}-1"] + words[3:])
    elif words[0] != "pull":
        sys.exit(f"the stand-in for Docker lacks: compose {words}")


def docker(verb, words):
    if verb == "compose":
        compose(words)
    elif verb == "version":
        print("27.0.0")
    elif verb == "exec":
        while words[0].startswith("-"):
            del words[0]
        container = find(words[0], "containers")
        # No program runs in Prometheus' container that could reload.
        if container["Command"] != "prometheus":
            os.execvp("nsenter", inside(container, words[1:]))
    elif verb == "ps":
        filters = [one.split("=", 2)[1:] + [None] for one in take(words, "--filter")]
        for one in stored("containers"):
            if all(key in one["labels"] and value in (None, one["labels"][key]) for key, value, *_ in filters):
                show(words[words.index("--format") + 1], one)
    elif verb == "images":
        for one in stored("images"):
            show(words[1], one)
    elif verb in ("inspect", "image"):
        template = take(words, "-f") or ["{{.Names}}"]
        show(template[0], find(words[-1], "images", "containers"))
    elif verb == "pull" and words[0].startswith("docker.io/"):
        pass  # The containers of these images need none.
    elif verb == "import":
        add_image(words[1], words[0])
    elif verb == "tag":
        add_image(words[1], find(words[0], "images")["Id"])
    elif verb == "save":
        print(json.dumps([find(name, "images") for name in words]))
    elif verb == "load":
        for image in json.loads(subprocess.check_output(["gzip", "-dcf"])):
            store("images", image)
    elif verb == "rmi":
        for name in words:
            os.remove(f"{HOME}/images/{find(name, 'images')['key']}")
    elif verb == "run" and take(words[:], "--network") == ["none"]:
        image = next(word for word in words if "outrider-edge:" in word)
        find(image, "images")
        os.execv(f"{HOME}/outrider", ["outrider"] + words[words.index(image) + 1 :])
    elif verb == "restart":
        container = find(words[0], "containers")
        docker("rm", [container["key"]])
        start(container["Command"], container["service"], container["labels"])
    elif verb == "run" and "--rm" not in words:
        labels = dict(label.split("=", 1) for label in take(words, "--label"))
        start(labels[COMPOSE + "service"], {"image": words[-1]}, labels)
    elif verb == "rename":
        store("containers", find(words[0], "containers") | {"Names": words[1]})
    elif verb in ("stop", "rm"):
        for container in [find(name, "containers") for name in names(words)]:
            stop(container)
            if verb == "rm":
                os.remove(f"{HOME}/containers/{container['key']}")
    else:
        sys.exit(f"the stand-in for Docker lacks: {verb} {words}")


docker(sys.argv[1], sys.argv[2:])
