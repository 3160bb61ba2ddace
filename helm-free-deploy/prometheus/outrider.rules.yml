# Alerts on a fleet of Outriders. What each means, what serves meanwhile and what to do: docs/reference/metrics.md.
#
# The rules expect the job's name to be "outrider" (scrape.yml) and every node to be scraped. In Outrider's metrics `node` is the
# backend's node, and `instance` is the node that observed it. A rule stays silent if its metrics are absent (no sentinels, no
# DNS, an older version). The servers of a followed HAProxy keep `proxy` and `server`, as HAProxy's own exporter has them.
groups:
  - name: outrider.recording
    rules:
      # 1 while any node sees the backend up. An isolated node is ignored, because it keeps reporting its last verdicts. So is a
      # node whose HAProxy is dead, because it reports no backend as up.
      - record: job_service_backend_node:outrider_backend_up:max
        expr: |
          max by (job, service, backend, node, proxy, server) (
            outrider_backend_up
              unless on (job, instance) (outrider_isolated == 1)
              unless on (job, instance) (outrider_haproxy_up == 0)
          )
      - record: job_service:outrider_service_requests:rate5m
        expr: sum by (job, service) (rate(outrider_service_requests_total[5m]))
      - record: job_service_kind:outrider_service_errors:rate5m
        expr: sum by (job, service, kind) (rate(outrider_service_errors_total[5m]))
      - record: job_instance:outrider_probe_lateness_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(outrider_probe_lateness_seconds_bucket[5m])))
      - record: job_instance:outrider_apply_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(outrider_apply_seconds_bucket[5m])))

  - name: outrider.services
    rules:
      # One alert for each service. The value counts the nodes that see no healthy backend, and the text names them.
      - alert: OutriderServiceWithoutHealthyBackend
        expr: |
          count by (job, service, proxy) (
            outrider_service_healthy_backends == 0
              unless on (job, instance, service) (outrider_service_muted == 1)
              unless on (job, instance) (outrider_haproxy_up == 0)
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.service }} has no healthy backend on {{ $value }} node(s).'
          description: >-
            No backend of {{ $labels.service }} passes its checks, as seen by
            {{ range query (printf "outrider_service_healthy_backends{job=%q, service=%q} == 0" $labels.job $labels.service) | sortByLabel "instance" }}{{ .Labels.instance }} {{ end }}.
          runbook: docs/reference/metrics.md#outriderservicewithouthealthybackend

      # The next three follow the verdict of `outrider status`, so they cover every cause. The first stays silent where the alert
      # above fires, so that one outage is one alert.
      - alert: OutriderServiceDown
        expr: |
          count by (job, service, proxy) (
            outrider_service_down == 1 unless on (job, instance, service) (outrider_service_muted == 1)
          )
            unless on (job, service) ALERTS{alertname="OutriderServiceWithoutHealthyBackend", alertstate="firing"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.service }} is down on {{ $value }} node(s).'
          description: '"outrider explain {{ $labels.service }}" has the cause and the remedy.'
          runbook: docs/reference/metrics.md#outriderservicedown

      - alert: OutriderSeriousFault
        expr: |
          outrider_causes{level="error"}
            unless on (job, instance, service) (outrider_service_down == 1 or outrider_service_muted == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} reports a serious fault: {{ $labels.kind }} {{ $labels.service }} {{ $labels.node }}'
          description: 'A node is down, or clients fail. "outrider status" on {{ $labels.instance }} has the cause and the remedy.'
          runbook: docs/reference/metrics.md#outriderseriousfault

      - alert: OutriderFault
        expr: |
          outrider_causes{level="warn"}
            unless on (job, instance, service) (outrider_service_down == 1 or outrider_service_muted == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} reports a fault: {{ $labels.kind }} {{ $labels.service }} {{ $labels.node }}'
          description: '"outrider status" on {{ $labels.instance }} has the cause and the remedy.'
          runbook: docs/reference/metrics.md#outriderfault

      - alert: OutriderBackendDownEverywhere
        expr: |
          job_service_backend_node:outrider_backend_up:max == 0
            unless on (job, service) (max by (job, service) (outrider_service_muted) == 1)
            unless on (job, service, backend, node)
              (max by (job, service, backend, node) (outrider_backend_state{state="drain"}) == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.backend }} of {{ $labels.service }} is down for every node.'
          description: >-
            All nodes that can be scraped, and are not isolated, find {{ $labels.backend }} (node {{ $labels.node }}) of
            {{ $labels.service }} dead.
          runbook: docs/reference/metrics.md#outriderbackenddowneverywhere

      # Fires if flap damping holds the backend down or, without damping, after six changes of its verdict in 15 minutes.
      - alert: OutriderBackendFlapping
        expr: |
          (
            max by (job, service, backend, node, proxy, server) (outrider_backend_state{state="held"} == 1)
              or
            max by (job, service, backend, node, proxy, server) (
              sum by (job, instance, service, backend, node, proxy, server) (increase(outrider_backend_transitions_total[15m]))
            ) >= 6
          )
            unless on (job, service) (max by (job, service) (outrider_service_muted) == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.backend }} of {{ $labels.service }} is flapping.'
          description: >-
            {{ $labels.backend }} (node {{ $labels.node }}) of {{ $labels.service }} changes between up and down; while it is
            flapping it serves only when no other backend can.
          runbook: docs/reference/metrics.md#outriderbackendflapping

      - alert: OutriderBackendEjected
        expr: |
          count by (job, service, backend, proxy, server) (outrider_backend_ejected == 1)
            unless on (job, service) (max by (job, service) (outrider_service_muted) == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.backend }} of {{ $labels.service }} fails client requests.'
          description: >-
            {{ $labels.backend }} of {{ $labels.service }} passes its check, but fails requests that another copy serves.
            {{ $value }} node(s) have taken it out.
          runbook: docs/reference/metrics.md#outriderbackendejected

      - alert: OutriderSiteFailing
        expr: |
          count by (job, service, proxy) (outrider_service_failing == 1)
            unless on (job, service) (max by (job, service) (outrider_service_muted) == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'Clients of {{ $labels.service }} get errors on {{ $value }} node(s).'
          description: >-
            The checks of {{ $labels.service }} pass, but client requests fail, and no backend does better.
          runbook: docs/reference/metrics.md#outridersitefailing

      - alert: OutriderServicePanic
        expr: count by (job, service, proxy) (outrider_service_panic == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.service }}: so few backends are up that all serve, on {{ $value }} node(s).'
          description: >-
            Fewer backends of {{ $labels.service }} pass their checks than health_checks.panic asks for, so all of them get traffic.
          runbook: docs/reference/metrics.md#outriderservicepanic

      - alert: OutriderCertificateExpiresSoon
        expr: |
          min by (job, service, backend, node, proxy, server) (outrider_tls_certificate_expiry_seconds) < 14 * 86400
            and
          min by (job, service, backend, node, proxy, server) (outrider_tls_certificate_expiry_seconds) >= 3 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of {{ $labels.backend }} ends in {{ $value | humanizeDuration }}.'
          description: >-
            {{ $labels.backend }} (node {{ $labels.node }}) of {{ $labels.service }} shows a certificate that should have been
            renewed by now.
          runbook: docs/reference/metrics.md#outridercertificateexpiressoon

      - alert: OutriderCertificateAboutToExpire
        expr: min by (job, service, backend, node, proxy, server) (outrider_tls_certificate_expiry_seconds) < 3 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'The certificate of {{ $labels.backend }} ends in {{ $value | humanizeDuration }}.'
          description: >-
            {{ $labels.backend }} (node {{ $labels.node }}) of {{ $labels.service }} shows a certificate that clients are about to
            refuse, or refuse already.
          runbook: docs/reference/metrics.md#outridercertificateabouttoexpire

      - alert: OutriderEdgeCertificateExpiresSoon
        expr: |
          outrider_edge_certificate_expiry_seconds < clamp_max(outrider_edge_certificate_lifetime_seconds / 6, 14 * 86400)
            and
          outrider_edge_certificate_expiry_seconds >= clamp_max(outrider_edge_certificate_lifetime_seconds / 15, 3 * 86400)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The certificate for {{ $labels.name }} at {{ $labels.instance }} ends in {{ $value | humanizeDuration }}.'
          description: The proxy of {{ $labels.instance }} shows a certificate that should have been renewed by now.
          runbook: docs/reference/metrics.md#outrideredgecertificateexpiressoon

      - alert: OutriderEdgeCertificateAboutToExpire
        expr: outrider_edge_certificate_expiry_seconds < clamp_max(outrider_edge_certificate_lifetime_seconds / 15, 3 * 86400)
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'The certificate for {{ $labels.name }} at {{ $labels.instance }} ends in {{ $value | humanizeDuration }}.'
          description: The proxy of {{ $labels.instance }} shows a certificate that clients are about to refuse, or refuse already.
          runbook: docs/reference/metrics.md#outrideredgecertificateabouttoexpire

  - name: outrider.node
    rules:
      - alert: OutriderSidecarDown
        expr: up{job="outrider"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Outrider on {{ $labels.instance }} does not answer.'
          description: >-
            {{ $labels.instance }} cannot be scraped: the sidecar is stopped, or its host or the way there is down.
          runbook: docs/reference/metrics.md#outridersidecardown

      - alert: OutriderNodeIsolated
        expr: outrider_isolated == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} seems to be isolated from all other nodes.'
          description: No other host answers {{ $labels.instance }}; its verdicts on backends elsewhere stay as they were.
          runbook: docs/reference/metrics.md#outridernodeisolated

      # Silent while no peers are watched.
      - alert: OutriderPeerDown
        expr: outrider_peer_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not reach its peer {{ $labels.peer }}.'
          description: The sidecar of {{ $labels.peer }} does not answer {{ $labels.instance }}.
          runbook: docs/reference/metrics.md#outriderpeerdown

      - alert: OutriderRegistrySkew
        expr: outrider_peer_registry_in_step == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} and {{ $labels.peer }} serve different versions of services.yaml.'
          description: For five minutes {{ $labels.peer }} has been serving another version of services.yaml than {{ $labels.instance }}.
          runbook: docs/reference/metrics.md#outriderregistryskew

      # Only where peers.via names a store.
      - alert: OutriderPeerStoreDown
        expr: outrider_peer_store_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not reach the store of the peers.'
          description: For two minutes {{ $labels.instance }} could not read or write the peers' shared store; it checks every backend itself.
          runbook: docs/reference/metrics.md#outriderpeerstoredown

      - alert: OutriderPeersDisagree
        expr: outrider_peer_disagreements > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} and {{ $labels.peer }} see backends differently.'
          description: One of {{ $labels.instance }} and {{ $labels.peer }} sees backends of {{ $value }} nodes down that the other sees up.
          runbook: docs/reference/metrics.md#outriderpeersdisagree

      - alert: OutriderProbesLate
        expr: job_instance:outrider_probe_lateness_seconds:p99_5m > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Checks on {{ $labels.instance }} start late: one in a hundred by {{ $value | humanizeDuration }} or more.'
          description: Its own limits (processor, descriptors, health_checks.max_concurrent) hold up the checks of {{ $labels.instance }}.
          runbook: docs/reference/metrics.md#outriderprobeslate

      - alert: OutriderRegistryRejected
        expr: |
          sum by (job, instance, result) (increase(outrider_registry_loads_total{result=~"failure|held"}[1h])) > 0
            and on (job, instance) (outrider_registry_serving_last_good == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} rejects services.yaml ({{ $labels.result }}).'
          description: >-
            services.yaml or watcher.yaml of {{ $labels.instance }} has mistakes, or lacks more than half of what runs; the
            last good version goes on serving.
          runbook: docs/reference/metrics.md#outriderregistryrejected

      - alert: OutriderRegistryServingLastGood
        expr: outrider_registry_serving_last_good == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has served an earlier services.yaml for a quarter of an hour.'
          description: The files of {{ $labels.instance }} are broken, unconfirmed or rolled back, and nobody has corrected them.
          runbook: docs/reference/metrics.md#outriderregistryservinglastgood

      - alert: OutriderRegistryNotFetched
        expr: time() - outrider_distribution_last_success_timestamp_seconds > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has not been able to fetch the repository of services.yaml for {{ $value | humanizeDuration }}.'
          description: What runs goes on, but no commit reaches {{ $labels.instance }}. The reason is in the event registry_fetch_failed.
          runbook: docs/reference/metrics.md#outriderregistrynotfetched

      - alert: OutriderRegistryOld
        expr: |
          time() - outrider_registry_last_good_timestamp_seconds > 86400
            and on (job, instance) (outrider_registry_serving_last_good == 1)
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} serves a services.yaml that is {{ $value | humanizeDuration }} old.'
          description: No change of the files has reached what {{ $labels.instance }} serves for more than a day.
          runbook: docs/reference/metrics.md#outriderregistryold

      # Outputs are compared every ten seconds, so the counter keeps rising while an output stays broken.
      - alert: OutriderOutputNotRendered
        expr: sum by (job, instance, template) (increase(outrider_render_total{result=~"failure|held"}[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not write the file of {{ $labels.template }}.'
          description: >-
            A mistake in {{ $labels.template }}, a check that refuses the result, a file that was edited by hand, or a disk that
            cannot be written prevents it; the old file stays.
          runbook: docs/reference/metrics.md#outrideroutputnotrendered

      - alert: OutriderNotificationsFailing
        expr: |
          (
            sum by (job, instance, receiver) (increase(outrider_notifications_total{result="failure"}[15m])) > 0
              or
            sum by (job, instance, receiver) (
              outrider_notifications_total{result="failure"} unless outrider_notifications_total{result="failure"} offset 15m
            ) > 0
          )
            unless on (job, instance, receiver)
              (sum by (job, instance, receiver) (increase(outrider_notifications_total{result="success"}[5m])) > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot notify {{ $labels.receiver }}.'
          description: Messages from {{ $labels.instance }} to {{ $labels.receiver }} do not arrive.
          runbook: docs/reference/metrics.md#outridernotificationsfailing

      - alert: OutriderDnsOutOfStep
        expr: outrider_dns_out_of_step == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The DNS records of {{ $labels.instance }} are not what they should be.'
          description: The zone cannot be read or changed, or the records of {{ $labels.instance }} cannot be right without help.
          runbook: docs/reference/metrics.md#outriderdnsoutofstep

  - name: outrider.haproxy
    rules:
      - alert: OutriderHaproxyDown
        expr: outrider_haproxy_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'HAProxy on {{ $labels.instance }} does not answer.'
          description: The runtime socket of the HAProxy beside {{ $labels.instance }} does not answer.
          runbook: docs/reference/metrics.md#outriderhaproxydown

      # One correction is probably a manual change on HAProxy's socket. Three suggest another program that works against Outrider.
      - alert: OutriderHaproxyDrift
        expr: increase(outrider_haproxy_drift_total[15m]) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A user or another program changes servers of HAProxy on {{ $labels.instance }}.'
          description: '{{ $value | humanize }} manual changes were reverted in a quarter of an hour.'
          runbook: docs/reference/metrics.md#outriderhaproxydrift

      - alert: OutriderReloadFailed
        expr: increase(outrider_haproxy_reloads_total{result="failure"}[15m]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'HAProxy on {{ $labels.instance }} was not reloaded.'
          description: >-
            The configuration for the HAProxy of {{ $labels.instance }} was not loaded, or the reload was not confirmed; where it failed
            the file before is back.
          runbook: docs/reference/metrics.md#outriderreloadfailed

  - name: outrider.primaries
    rules:
      # Counts all sentinels that this node knows, whichever primary they watch: a fleet usually has one set of them.
      - alert: OutriderSentinelNoQuorum
        expr: |
          sum by (job, instance) (outrider_sentinel_up)
            <= on (job, instance)
          count by (job, instance) (outrider_sentinel_up) / 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} hears no majority of the Sentinels.'
          description: '{{ $labels.instance }} hears {{ $value }} of them: no failover will be followed.'
          runbook: docs/reference/metrics.md#outridersentinelnoquorum

      # The switch counter selects the services with a primary: each has that series from its start.
      - alert: OutriderNoPrimaryOffered
        expr: |
          outrider_sentinel_switches_total{result="offered"}
            unless on (job, instance, master) (outrider_sentinel_primary == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.master }} has no primary on {{ $labels.instance }}.'
          description: No server of {{ $labels.master }} is confirmed as the primary, so {{ $labels.instance }} sends sessions to none.
          runbook: docs/reference/metrics.md#outridernoprimaryoffered
