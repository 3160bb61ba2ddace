#!/bin/bash
# Runs a script on a host of small-host.sh whose /etc, /usr and /var are thrown away afterwards, so that the installer may write there.
#   other-host.sh SCRIPT
# Its command docker notes each call in ../calls, runs the shell text DIFFERS, and lets every step of a build and a start succeed.
set -euo pipefail
work=${PWD%/*}
[ /proc/meminfo -ef "$work/meminfo" ] || { echo "other-host.sh: run it by small-host.sh" >&2 && exit 2; }
mount -t tmpfs -o mode=755 none /run
for place in etc usr var; do
    mkdir -p /run/$place/{upper,work}
    mount -t overlay -o "lowerdir=/$place,upperdir=/run/$place/upper,workdir=/run/$place/work" none /$place
done
rm -f /usr/{,local/}bin/outrider
mkdir -p .mvn /run/bin
touch mvnw
: >"$work/calls"
cat >/run/bin/docker <<END
#!/bin/bash
echo "\$*" >>"$work/calls"
$DIFFERS
case \$* in
    compose*\ config\ * | 'compose version'* | 'version -f'* | buildx* | info* | *inspect* | *' node keys') exec "$work/bin/docker" "\$@" ;;
    'cp - '* | build*\ -) cat >/dev/null ;;
esac
END
chmod +x /run/bin/docker
PATH=/run/bin:$PATH exec bash -ec "$1"
