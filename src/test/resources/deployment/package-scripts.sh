#!/bin/bash
# Has dpkg upgrade a package with Outrider's maintainer scripts, on a host of package-host.sh. The command systemctl prints which jar is
# unpacked at each start and stop. The first package has no scripts, as if it were of a release that does not stop the service.
#   package-scripts.sh STATE OF THE SERVICE, DIRECTORY OF THE PROGRAM
set -euo pipefail
[ -d /run/usr/upper ] || { echo "package-scripts.sh: run it by package-host.sh" >&2 && exit 2; }
program=/usr/lib/outrider/$2/program
mkdir -p /run/systemd/system
cat >/usr/bin/systemctl <<END
#!/bin/sh
case \$1 in
    is-active) echo $1 ;;
    stop | start | restart | try-restart) echo "\$1 with version \$(cat $program)" >>/run/calls ;;
esac
END
for version in 1 2; do
    mkdir -p /run/$version/{DEBIAN,var/lib/outrider} "/run/$version${program%/*}"
    echo $version >"/run/$version$program"
    printf '%s\n' 'Package: outrider' "Version: $version" 'Architecture: all' 'Maintainer: Outrider' 'Description: a sidecar' >/run/$version/DEBIAN/control
    if [ $version = 2 ]; then install src/main/deb/control/{pre,post}{inst,rm} /run/$version/DEBIAN; fi
    chmod 755 /run/$version/DEBIAN
    dpkg-deb -b /run/$version /run/$version.deb >/dev/null
    dpkg -i /run/$version.deb >/dev/null
done
cat /run/calls
