#!/bin/bash
# Stands in for the command docker on a host of AppliedFleet. Of the containers only Traefik runs, and it is restarted in place. The test's
# JVM runs Outrider's commands on files. No sidecar runs, so the node's one site and its fault are told from here.
set -u
home=/run/docker
services=(traefik haproxy outrider docker-filter)

start_traefik() {
    if [ -e $home/pid ] && kill -0 "$(<$home/pid)" 2>/dev/null; then return; fi
    cp /etc/traefik/traefik.yml $home/started.yml
    # The cached Traefik may be older than this key.
    sed 's/aliasHeadersStrategy: delete,\?//; /^ *http: {}$/d' $home/started.yml >$home/traefik.yml
    setsid $home/traefik --configFile=$home/traefik.yml >>$home/traefik.log 2>&1 </dev/null 7<&- 8>&- 9<&- &
    echo $! >$home/pid
    until curl -sf -o /dev/null http://127.0.0.1:8082/ping; do
        kill -0 $! || exit
        /bin/sleep 0.1
    done
}

restart_traefik() {
    kill -KILL "$(<$home/pid)"
    while ss -Hltn 'sport = :443' | grep -q .; do /bin/sleep 0.05; done
    rm $home/pid
    start_traefik
    touch $home/restarted
    $home/step restarted
}

outrider() {
    case "$1 ${2:-}" in
        'node list') sed -n 's/^NODES="\(.*\)"/\1/p' /etc/bolabaden/node.env | tr ' =' '\n ' ;;
        'node sites') echo own site.example.org ;;
        'node faults') $home/site || printf 'site\tsite.example.org is down\t%(%s)T\n' -1 ;;
        'node keys' | 'node entry-points') $home/ask "$@" ;;
        'node '*) $home/ask "$@" </dev/null ;;
    esac
}

if [ "$1" = compose ]; then
    shift
    while [[ $1 == --* ]]; do shift 2; done
    set -- "compose-$1" "${@:2}"
fi
if [[ -e $home/restarted && $* == @(restart *|* node faults*) ]]; then
    $home/step judging
elif [[ $1 == @(restart|exec|compose-up) ]]; then
    $home/step
fi
case $1 in
    version | compose-version) echo 99.0 ;;
    compose-config) if [ "$2" = --hash ]; then printf '%s hash\n' "${services[@]}"; fi ;;
    compose-up | boot) start_traefik ;;
    restart) if [ "$2" = traefik ]; then restart_traefik; fi ;;
    ps)
        if [[ $* != *project=bolabaden* || ! -e $home/started.yml ]]; then exit 0; fi
        image=$(grep -om 1 'outrider-edge:.*' /var/lib/bolabaden/bundle/helm-free-deploy/compose.yaml)
        for name in "${services[@]}"; do echo "$name $name running hash $image bolabaden-$name-1 Up (healthy)|"; done
        ;;
    inspect) if [[ $3 == *Running* ]]; then echo truefalse; else echo 0; fi ;;
    exec | run)
        while [[ $# -gt 0 && $1 != @(outrider|/usr/bin/outrider|outrider-edge:*) ]]; do shift; done
        if [ $# -gt 1 ]; then outrider "${@:2}"; fi
        ;;
esac
