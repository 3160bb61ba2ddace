#!/bin/bash
# Runs a script on a Debian host whose changes end with it. Its only source of packages has small-server, which enables and starts
# itself as Debian's servers do. With BROKEN=yes its installation fails after that.
#   package-host.sh SCRIPT
set -euo pipefail
if [ "${OWN_MOUNTS:-}" != yes ]; then OWN_MOUNTS=yes exec unshare --mount --propagation=private --net bash "$0" "$@"; fi
mount -t tmpfs -o mode=755 none /run
for place in etc usr var; do
    mkdir -p /run/$place/{upper,work}
    mount -t overlay none -o "lowerdir=/$place,upperdir=/run/$place/upper,workdir=/run/$place/work" /$place
done

write_unit() { printf '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n' >"$1"; }

make_package() (
    mkdir -p /run/archive /run/package/{DEBIAN,etc/init.d,usr/lib/systemd/system}
    cd /run/package
    write_unit usr/lib/systemd/system/small-server.service
    printf '%s\n' '#!/bin/sh' '### BEGIN INIT INFO' '# Provides: small-server' '# Default-Start: 2 3 4 5' '# Default-Stop: 0 1 6' \
        '### END INIT INFO' >etc/init.d/small-server
    printf '%s\n' 'Package: small-server' 'Version: 1' 'Architecture: all' 'Maintainer: Outrider' 'Description: a server' >DEBIAN/control
    printf '%s\n' '#!/bin/sh -e' 'update-rc.d small-server defaults' 'deb-systemd-helper enable small-server.service' \
        'if policy-rc.d small-server start; then touch /run/started; fi' "[ '${BROKEN:-}' != yes ]" >DEBIAN/postinst
    chmod 755 DEBIAN DEBIAN/postinst etc/init.d/small-server
    dpkg-deb -b . ../archive/small.deb >/dev/null
    cd ../archive
    cp ../package/DEBIAN/control Packages
    printf 'Filename: ./small.deb\nSize: %s\nSHA256: %s\n' "$(stat -c %s small.deb)" "$(sha256sum small.deb | cut -c1-64)" >>Packages
)

make_package
mount -t tmpfs none /etc/apt/sources.list.d
echo "deb [trusted=yes] file:/run/archive ./" >/etc/apt/sources.list
printf '#!/bin/sh\necho "the policy of the owner"\n' >/usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
write_unit /etc/systemd/system/owners.service
systemctl -q --root=/ enable owners
bash -c "$1"
