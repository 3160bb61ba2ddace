#!/bin/bash
# Process 1 of a host for the installer's scripts, in namespaces of its own. All that the scripts write is in memory, and ends with it.
#   host.sh NAME KEY COMPOSE BUILD JAVA_HOME OUTRIDER...
set -euo pipefail
name=$1 key=$2 compose=$3 build=$4 java=$5
shift 5
here=$(dirname "$(readlink -f "$0")")
hostname "$name"
mount -t tmpfs -o mode=755 none /run
mkdir /run/{build,java,checkout,sshd,home,docker}
# Outrider's user may not be allowed into the directories above these.
mount --bind "$build" /run/build
mount --bind "$java" /run/java
outrider=("${@/#"$build"//run/build}")
tar -c --exclude=helm-free-deploy/{.env,compose.override.yaml} helm-free-deploy | tar -C /run/checkout -x
install -m 600 "$key" "$key.pub" /run/home
ln -s "$compose" /run/docker/compose

cp -a /etc /run/etc
rm -rf /run/etc/{bolabaden,sysctl.d/60-outrider.conf,hosts,resolv.conf}
mount --bind /run/etc /etc
mount -t tmpfs -o mode=755 none /var/lib
mount -t tmpfs -o mode=755 none /usr/local/bin
echo "127.0.0.1 localhost" >/etc/hosts
# No name server runs here, and behind some firewalls "hostname -f" would wait ten seconds for one.
printf '%s\n' "nameserver 127.0.0.1" "options timeout:1 attempts:1" >/etc/resolv.conf
sed -i 's|^root:.*|root:*:0:0::/run/home:/bin/bash|' /etc/passwd
printf '%s\n' "IdentityFile /run/home/${key##*/}" "StrictHostKeyChecking no" "LogLevel ERROR" >/etc/ssh/ssh_config

install "$here/docker.py" /usr/local/bin/docker
printf '#!/bin/bash\nexec %s "$@"\n' "$(printf '%q ' "${outrider[@]/#"$java"//run/java}")" >/run/docker/outrider
# These containers have no cgroups. Without the holder of a port, bootstrap.sh goes by Docker's list of containers.
printf '#!/bin/sh\n%s "$@" | sed "s/ users:.*//"\n' "$(command -v ss)" >/usr/local/bin/ss
chmod 755 /run/docker/outrider /usr/local/bin/ss

/usr/sbin/sshd -f /dev/null -h "/run/home/${key##*/}" -o "AuthorizedKeysFile=/run/home/${key##*/}.pub" -o StrictModes=no -o PidFile=none \
    -p 22 -p 2222
echo ready
sleep infinity &
wait
