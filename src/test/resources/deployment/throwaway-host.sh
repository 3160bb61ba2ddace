#!/bin/bash
# A copy of this Debian host, whose changes and processes end when its standard input is closed. It shares the machine's network,
# and has DIRECTORY at /mnt. It prints "ready"; after that, nsenter runs commands in it.
#   throwaway-host.sh DIRECTORY
set -euo pipefail
if [ $$ != 1 ]; then exec unshare --mount --propagation=private --pid --fork --kill-child --mount-proc bash "$0" "$@"; fi
mount -n -t tmpfs -o mode=755 none /run
mount -n --bind "$1" /mnt
mount -n -t tmpfs none /tmp
for place in etc lib usr var; do
    if [ -L /$place ]; then continue; fi
    mkdir -p /run/$place/{upper,work}
    mount -n -t overlay none -o "lowerdir=/$place,upperdir=/run/$place/upper,workdir=/run/$place/work" /$place
done
echo ready
cat
