# shellcheck shell=bash
# The files of Prometheus, Loki, Alloy and Grafana, and the tokens with which they reach other nodes. Sourced by node.sh.

# An owner's own read_token_file counts, if it is in the node's directory.
reading_token() {
    local file
    file=$(sed -En 's|^[^#]*read_token_file[^[:alnum:]./]+(/etc/bolabaden/)?([[:alnum:]._/-]+).*|\2|p' "$(etc_so_far)/watcher.yaml" 2>/dev/null || true)
    if [[ -n $file && $file != secrets/status_token && -f $(etc_so_far)/$file ]]; then secret "../$file"; else fleet_token status; fi
}

make_prometheus_files() {
    local home=${SETTINGS[BOLABADEN_ETC]}/prometheus
    put_token 0640 0:65534 "$home/status_token" "$(reading_token)"
    sed 's/^\( *\)#authorization:/\1authorization:/' "$HERE/prometheus/scrape-file-sd.yml" | put 0644 0:0 "$home/scrape-file-sd.yml"
    put 0644 0:0 "$home/outrider.rules.yml" <"$HERE/prometheus/outrider.rules.yml"
    targets | put 0644 0:0 "$home/outrider-targets.yml"
}

targets() {
    local node
    for node in ${SETTINGS[NODES]}; do
        printf -- '- {targets: ["%s:9180"], labels: {instance: %s}}\n' "$(before_port "${node#*=}")" "${node%%=*}"
    done
}

logs_go_to_a_node() {
    local node
    for node in ${SETTINGS[NODES]}; do
        if logs_go_to "${node#*=}"; then return; fi
    done
    return 1
}

# Filters Alloy's file. Another Loki than the fleet's must not get the token, which would also replace a login in its URL.
with_logs_token() {
    if logs_go_to_a_node; then sed '/^ *bearer_token_file /d; /^ *url = .*LOKI_URL/a\    bearer_token_file = "/etc/alloy/logs_token"'; else cat; fi
}

make_alloy_file() { # with the text on standard input
    make_logs_token
    with_logs_token | put 0644 0:0 "${SETTINGS[BOLABADEN_ETC]}/alloy/outrider.alloy"
}

make_loki_files() {
    local home=${SETTINGS[BOLABADEN_ETC]}/loki token
    put 0644 0:0 "$home/loki.yaml" <"$HERE/loki/loki.yaml"
    token=$(fleet_token logs)
    fill loki/haproxy.cfg.in | sed "s/@LOGIN_HASH@/$(printf 'Bearer %s' "$token" | sha256sum | cut -c 1-64)/" |
        if [ -n "$token" ]; then put 0644 0:0 "$home/haproxy.cfg"; else put_once 0644 0:0 "$home/haproxy.cfg"; fi
}

make_observer_files() {
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    make_prometheus_files
    make_loki_files
    sed 's|unix:///var/run/docker.sock|unix:///alloy/docker.sock|' "$HERE/alloy/outrider.alloy" | make_alloy_file
    put 0644 0:0 "$etc/alloy/haproxy.cfg" <"$HERE/alloy/haproxy.cfg"
    for file in dashboards/outrider.yaml datasources/outrider.yaml; do
        put 0644 0:0 "$etc/grafana/provisioning/$file" <"$HERE/grafana/provisioning/$file"
    done
    for file in "$HERE"/grafana/*.json; do put 0644 0:0 "$etc/grafana/dashboards/${file##*/}" <"$file"; done
}
