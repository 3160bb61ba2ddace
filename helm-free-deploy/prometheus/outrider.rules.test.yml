# promtool test rules outrider.rules.test.yml
#
# Each alert must fire on its fault, resolve when the fault ends, and stay silent on a near miss.
rule_files: [outrider.rules.yml]
evaluation_interval: 30s

tests:
  - name: 'OutriderServiceWithoutHealthyBackend: a service none of whose backends is healthy on any node; one has one left; one is muted'
    interval: 30s
    input_series:
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="web"}', values: '2 0x8 1x8'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n2",service="web"}', values: '2 0x8 1x8'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="api"}', values: '2 1x16'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="night"}', values: '2 0x16'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="web"}', values: '0x17'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="night"}', values: '1x17'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing",severity="critical",job="outrider",service="web"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 7m}
  - name: 'OutriderServiceWithoutHealthyBackend: a service that is empty for less than a minute'
    interval: 30s
    input_series:
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="web"}', values: '2 0x1 2x8'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 2m}
      - {expr: 'ALERTS{alertname="OutriderServiceWithoutHealthyBackend",alertstate="firing"}', eval_time: 3m}
  - name: 'OutriderBackendDownEverywhere: a backend that every node sees down; one that one node still sees up; one that is drained; one that is muted'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '1 0x10 1x10'}
      - {series: 'outrider_backend_up{job="outrider",instance="n2",service="web",backend="b1:80",node="b1"}', values: '1 0x10 1x10'}
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b2:80",node="b2"}', values: '1 0x20'}
      - {series: 'outrider_backend_up{job="outrider",instance="n2",service="web",backend="b2:80",node="b2"}', values: '1 1x20'}
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="api",backend="b4:80",node="b4"}', values: '1 0x20'}
      - {series: 'outrider_backend_state{job="outrider",instance="n1",service="api",backend="b4:80",node="b4",state="drain"}', values: '1x21'}
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="night",backend="b5:80",node="b5"}', values: '0x21'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="night"}', values: '1x21'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 4m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 8m}
  - name: 'OutriderBackendDownEverywhere: what a node that is cut off saw last does not hide that a backend is down'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '1 0x20'}
      - {series: 'outrider_backend_up{job="outrider",instance="n2",service="web",backend="b1:80",node="b1"}', values: '1x21'}
      - {series: 'outrider_isolated{job="outrider",instance="n2"}', values: '0x10 1x11'}
      - {series: 'outrider_isolated{job="outrider",instance="n1"}', values: '0x21'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 4m}
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 8m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
  - name: 'OutriderBackendDownEverywhere: the server of a followed HAProxy keeps the names that HAProxy has for it'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1",proxy="web",server="one"}', values: '1 0x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 4m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1",proxy="web",server="one"}', value: 1},
        ]}
  - name: 'OutriderBackendDownEverywhere: a node that is gone does not hide it either'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '1 0x20'}
      - {series: 'outrider_backend_up{job="outrider",instance="n2",service="web",backend="b1:80",node="b1"}', values: '1x3 stale _x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 6m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendDownEverywhere",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
  - name: 'OutriderBackendFlapping: a backend that is held down; one that is merely down; one whose service is muted'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_state{job="outrider",instance="n1",service="web",backend="b1:80",node="b1",state="held"}', values: '_ 1x5 stale'}
      - {series: 'outrider_backend_state{job="outrider",instance="n1",service="web",backend="b2:80",node="b2",state="maint"}', values: '1x20'}
      - {series: 'outrider_backend_state{job="outrider",instance="n1",service="api",backend="b3:80",node="b3",state="held"}', values: '1x20'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="api"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderBackendFlapping: six changes in a quarter of an hour; four are none too many'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_transitions_total{job="outrider",instance="n1",service="web",backend="b1:80",node="b1",to="up"}', values: '0 0+1x3 3x50'}
      - {series: 'outrider_backend_transitions_total{job="outrider",instance="n1",service="web",backend="b1:80",node="b1",to="down"}', values: '0 1+1x3 4x50'}
      - {series: 'outrider_backend_transitions_total{job="outrider",instance="n1",service="web",backend="b2:80",node="b2",to="up"}', values: '0 0+1x2 2x50'}
      - {series: 'outrider_backend_transitions_total{job="outrider",instance="n1",service="web",backend="b2:80",node="b2",to="down"}', values: '0 1 2x52'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 6m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderBackendFlapping",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderBackendEjected: a backend that stays out; one that is back within a minute; one whose service is muted'
    interval: 30s
    input_series:
      - {series: 'outrider_backend_ejected{job="outrider",instance="n1",service="web",backend="b1:80"}', values: '_ 1x7 stale'}
      - {series: 'outrider_backend_ejected{job="outrider",instance="n1",service="web",backend="b2:80"}', values: '_x4 1x2 stale'}
      - {series: 'outrider_backend_ejected{job="outrider",instance="n1",service="api",backend="b3:80"}', values: '1x20'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="api"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderBackendEjected",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderBackendEjected",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderBackendEjected",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderBackendEjected",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderSiteFailing: a site that goes on failing; one that fails for a minute; one that is muted'
    interval: 30s
    input_series:
      - {series: 'outrider_service_failing{job="outrider",instance="n1",service="web"}', values: '_ 1x7 stale'}
      - {series: 'outrider_service_failing{job="outrider",instance="n1",service="shop"}', values: '_x4 1x2 stale'}
      - {series: 'outrider_service_failing{job="outrider",instance="n1",service="api"}', values: '1x20'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="api"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderSiteFailing",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderSiteFailing",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderSiteFailing",alertstate="firing",severity="critical",job="outrider",service="web"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderSiteFailing",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderServicePanic: a service whose verdicts are not believed; another one'
    interval: 30s
    input_series:
      - {series: 'outrider_service_panic{job="outrider",instance="n1",service="web"}', values: '0 1x5 0x5'}
      - {series: 'outrider_service_panic{job="outrider",instance="n1",service="api"}', values: '0x11'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderServicePanic",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderServicePanic",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderServicePanic",alertstate="firing",severity="critical",job="outrider",service="web"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderServicePanic",alertstate="firing"}', eval_time: 5m}
  - name: 'OutriderCertificateExpiresSoon: a certificate with thirteen days left, one with fifteen, and one with two, which the other alert has'
    interval: 30s
    input_series:
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '1123200x30 6912000x30'}
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n2",service="web",backend="b1:80",node="b1"}', values: '1123200x30 6912000x30'}
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="web",backend="b2:80",node="b2"}', values: '1296000x60'}
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="api",backend="b3:80",node="b3"}', values: '172800x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderCertificateExpiresSoon",alertstate="firing"}', eval_time: 5m}
      - {expr: 'ALERTS{alertname="OutriderCertificateExpiresSoon",alertstate="firing"}', eval_time: 12m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderCertificateExpiresSoon",alertstate="firing",severity="warning",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderCertificateExpiresSoon",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderEdgeCertificateExpiresSoon: 13 of 90 days left, 15 of 90, 20 of 160 hours, and 80 of 160'
    interval: 30s
    input_series:
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="a"}', values: '1123200x30 6912000x30'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="a"}', values: '7776000x61'}
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="b"}', values: '1296000x61'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="b"}', values: '7776000x61'}
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="c"}', values: '72000x30 540000x30'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="c"}', values: '576000x61'}
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="d"}', values: '288000x61'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="d"}', values: '576000x61'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateExpiresSoon",alertstate="firing"}', eval_time: 5m}
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateExpiresSoon",alertstate="firing"}', eval_time: 12m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderEdgeCertificateExpiresSoon",alertstate="firing",severity="warning",job="outrider",instance="n1",name="a"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderEdgeCertificateExpiresSoon",alertstate="firing",severity="warning",job="outrider",instance="n1",name="c"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateExpiresSoon",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderEdgeCertificateAboutToExpire: 2 of 90 days left, one that has ended, and 20 of 160 hours'
    interval: 30s
    input_series:
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="a"}', values: '172800x30 6912000x30'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="a"}', values: '7776000x61'}
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="b"}', values: '-100x30 540000x30'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="b"}', values: '576000x61'}
      - {series: 'outrider_edge_certificate_expiry_seconds{job="outrider",instance="n1",name="c"}', values: '72000x61'}
      - {series: 'outrider_edge_certificate_lifetime_seconds{job="outrider",instance="n1",name="c"}', values: '576000x61'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateAboutToExpire",alertstate="firing"}', eval_time: 5m}
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateAboutToExpire",alertstate="firing"}', eval_time: 12m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderEdgeCertificateAboutToExpire",alertstate="firing",severity="critical",job="outrider",instance="n1",name="a"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderEdgeCertificateAboutToExpire",alertstate="firing",severity="critical",job="outrider",instance="n1",name="b"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderEdgeCertificateAboutToExpire",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderCertificateAboutToExpire: a certificate with two days left, one that has ended, and one with four'
    interval: 30s
    input_series:
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '172800x30 6912000x30'}
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="api",backend="b3:80",node="b3"}', values: '-100x60'}
      - {series: 'outrider_tls_certificate_expiry_seconds{job="outrider",instance="n1",service="web",backend="b2:80",node="b2"}', values: '345600x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing"}', eval_time: 5m}
      - {expr: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing"}', eval_time: 12m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing",severity="critical",job="outrider",service="web",backend="b1:80",node="b1"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing",severity="critical",job="outrider",service="api",backend="b3:80",node="b3"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing"}', eval_time: 20m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderCertificateAboutToExpire",alertstate="firing",severity="critical",job="outrider",service="api",backend="b3:80",node="b3"}', value: 1},
        ]}
  - name: 'OutriderSidecarDown: a sidecar that does not answer; another job that does not either'
    interval: 30s
    input_series:
      - {series: 'up{job="outrider",instance="n1"}', values: '1 0x4 1x4'}
      - {series: 'up{job="outrider",instance="n2"}', values: '1x9'}
      - {series: 'up{job="node",instance="n1"}', values: '0x9'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing",severity="critical",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 4m}
  - name: 'OutriderSidecarDown: a sidecar that misses one scrape'
    interval: 30s
    input_series:
      - {series: 'up{job="outrider",instance="n1"}', values: '1 0 1x9'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderSidecarDown",alertstate="firing"}', eval_time: 3m}
  - name: 'OutriderNodeIsolated: a node that is cut off; another one'
    interval: 30s
    input_series:
      - {series: 'outrider_isolated{job="outrider",instance="n1"}', values: '0 1x4 0x4'}
      - {series: 'outrider_isolated{job="outrider",instance="n2"}', values: '0x9'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderNodeIsolated",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderNodeIsolated",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderNodeIsolated",alertstate="firing",severity="critical",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderNodeIsolated",alertstate="firing"}', eval_time: 4m}
  - name: 'OutriderPeerDown: a peer that does not answer; another one'
    interval: 30s
    input_series:
      - {series: 'outrider_peer_up{job="outrider",instance="n1",peer="n2"}', values: '1 0x6 1x6'}
      - {series: 'outrider_peer_up{job="outrider",instance="n1",peer="n3"}', values: '1x13'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderPeerDown",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderPeerDown",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderPeerDown",alertstate="firing",severity="warning",job="outrider",instance="n1",peer="n2"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderPeerDown",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderRegistrySkew: a peer that serves another registry; another one that does not'
    interval: 30s
    input_series:
      - {series: 'outrider_peer_registry_in_step{job="outrider",instance="n1",peer="n2"}', values: '1 0x12 1x6'}
      - {series: 'outrider_peer_registry_in_step{job="outrider",instance="n1",peer="n3"}', values: '1x19'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderRegistrySkew",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderRegistrySkew",alertstate="firing"}', eval_time: 6m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderRegistrySkew",alertstate="firing",severity="warning",job="outrider",instance="n1",peer="n2"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderRegistrySkew",alertstate="firing"}', eval_time: 8m}
  - name: 'OutriderPeerStoreDown: a node that does not reach the store; one that does'
    interval: 30s
    input_series:
      - {series: 'outrider_peer_store_up{job="outrider",instance="n1"}', values: '1 0x8 1x6'}
      - {series: 'outrider_peer_store_up{job="outrider",instance="n2"}', values: '1x15'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderPeerStoreDown",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderPeerStoreDown",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderPeerStoreDown",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderPeerStoreDown",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderPeersDisagree: a peer that sees other backends down; another one that does not'
    interval: 30s
    input_series:
      - {series: 'outrider_peer_disagreements{job="outrider",instance="n1",peer="n2"}', values: '0 1x12 0x6'}
      - {series: 'outrider_peer_disagreements{job="outrider",instance="n1",peer="n3"}', values: '0x19'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderPeersDisagree",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderPeersDisagree",alertstate="firing"}', eval_time: 6m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderPeersDisagree",alertstate="firing",severity="warning",job="outrider",instance="n1",peer="n2"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderPeersDisagree",alertstate="firing"}', eval_time: 8m}
  - name: 'OutriderProbesLate: checks that start a second late; others that start a tenth late'
    interval: 30s
    input_series:
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n1",le="0.25"}', values: '0+0x40 0+100x60'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n1",le="0.5"}', values: '0+0x40 0+100x60'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n1",le="1"}', values: '0+100x40 4000+100x60'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n1",le="+Inf"}', values: '0+100x40 4000+100x60'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n2",le="0.25"}', values: '0+100x100'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n2",le="0.5"}', values: '0+100x100'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n2",le="1"}', values: '0+100x100'}
      - {series: 'outrider_probe_lateness_seconds_bucket{job="outrider",instance="n2",le="+Inf"}', values: '0+100x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderProbesLate",alertstate="firing"}', eval_time: 4m}
      - {expr: 'ALERTS{alertname="OutriderProbesLate",alertstate="firing"}', eval_time: 12m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderProbesLate",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderProbesLate",alertstate="firing"}', eval_time: 40m}
  - name: 'OutriderRegistryRejected: files with mistakes; files whose mistakes are mended at once; a registry that was held'
    interval: 30s
    input_series:
      - {series: 'outrider_registry_loads_total{job="outrider",instance="n1",result="failure"}', values: '0 1x20'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n1"}', values: '0 1x6 0x14'}
      - {series: 'outrider_registry_loads_total{job="outrider",instance="n2",result="failure"}', values: '0 1x20'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n2"}', values: '0 1 0x20'}
      - {series: 'outrider_registry_loads_total{job="outrider",instance="n3",result="held"}', values: '0 1x20'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n3"}', values: '0 1x6 0x14'}
      - {series: 'outrider_registry_loads_total{job="outrider",instance="n2",result="success"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderRegistryRejected",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderRegistryRejected",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderRegistryRejected",alertstate="firing",severity="warning",job="outrider",instance="n1",result="failure"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderRegistryRejected",alertstate="firing",severity="warning",job="outrider",instance="n3",result="held"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderRegistryRejected",alertstate="firing"}', eval_time: 5m}
  - name: 'OutriderRegistryServingLastGood: an earlier registry for twenty minutes; for ten'
    interval: 30s
    input_series:
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n1"}', values: '0 1x40 0x20'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n2"}', values: '0 1x20 0x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderRegistryServingLastGood",alertstate="firing"}', eval_time: 10m}
      - {expr: 'ALERTS{alertname="OutriderRegistryServingLastGood",alertstate="firing"}', eval_time: 18m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderRegistryServingLastGood",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderRegistryServingLastGood",alertstate="firing"}', eval_time: 22m}
  - name: 'OutriderRegistryNotFetched: the repository is away for half an hour; for ten minutes; at every look there'
    interval: 30s
    input_series:
      - {series: 'outrider_distribution_last_success_timestamp_seconds{job="outrider",instance="n1"}', values: '0x60 1830+30x20'}
      - {series: 'outrider_distribution_last_success_timestamp_seconds{job="outrider",instance="n2"}', values: '0x20 630+30x60'}
      - {series: 'outrider_distribution_last_success_timestamp_seconds{job="outrider",instance="n3"}', values: '0+30x80'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderRegistryNotFetched",alertstate="firing"}', eval_time: 14m}
      - {expr: 'ALERTS{alertname="OutriderRegistryNotFetched",alertstate="firing"}', eval_time: 20m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderRegistryNotFetched",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderRegistryNotFetched",alertstate="firing"}', eval_time: 35m}
  - name: 'OutriderRegistryOld: a registry of two days ago while the files are broken; an old one that is what the files say'
    interval: 30s
    input_series:
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n1"}', values: '1x160 0x20'}
      - {series: 'outrider_registry_last_good_timestamp_seconds{job="outrider",instance="n1"}', values: '-172800x180'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n2"}', values: '0x180'}
      - {series: 'outrider_registry_last_good_timestamp_seconds{job="outrider",instance="n2"}', values: '-172800x180'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n3"}', values: '1x180'}
      - {series: 'outrider_registry_last_good_timestamp_seconds{job="outrider",instance="n3"}', values: '-3600x180'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderRegistryOld",alertstate="firing"}', eval_time: 10m}
      - {expr: 'ALERTS{alertname="OutriderRegistryOld",alertstate="firing"}', eval_time: 20m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderRegistryOld",alertstate="firing",severity="critical",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderRegistryOld",alertstate="firing"}', eval_time: 85m}
  - name: 'OutriderOutputNotRendered: a template that is broken for ten minutes; one that was for one round; one that is well'
    interval: 30s
    input_series:
      - {series: 'outrider_render_total{job="outrider",instance="n1",template="mine.tmpl",result="failure"}', values: '0x2 1+1x20 21x20'}
      - {series: 'outrider_render_total{job="outrider",instance="n1",template="edited.tmpl",result="held"}', values: '0x2 1+1x20 21x20'}
      - {series: 'outrider_render_total{job="outrider",instance="n1",template="once.tmpl",result="failure"}', values: '0x2 1x40'}
      - {series: 'outrider_render_total{job="outrider",instance="n1",template="well.tmpl",result="unchanged"}', values: '0+1x42'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderOutputNotRendered",alertstate="firing"}', eval_time: 5m}
      - {expr: 'ALERTS{alertname="OutriderOutputNotRendered",alertstate="firing"}', eval_time: 9m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderOutputNotRendered",alertstate="firing",severity="warning",job="outrider",instance="n1",template="mine.tmpl"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderOutputNotRendered",alertstate="firing",severity="warning",job="outrider",instance="n1",template="edited.tmpl"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderOutputNotRendered",alertstate="firing"}', eval_time: 15m}
  - name: 'OutriderNotificationsFailing: a receiver that is told nothing; one that failed once; one whose first attempts failed'
    interval: 30s
    input_series:
      - {series: 'outrider_notifications_total{job="outrider",instance="n1",receiver="ntfy",result="failure"}', values: '0x2 1+1x20 21x60'}
      - {series: 'outrider_notifications_total{job="outrider",instance="n1",receiver="ntfy",result="success"}', values: '5x22 6+1x60'}
      - {series: 'outrider_notifications_total{job="outrider",instance="n1",receiver="mail",result="failure"}', values: '0x2 1x80'}
      - {series: 'outrider_notifications_total{job="outrider",instance="n1",receiver="mail",result="success"}', values: '0+1x82'}
      - {series: 'outrider_notifications_total{job="outrider",instance="n1",receiver="slack",result="failure"}', values: '_x2 1x20 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderNotificationsFailing",alertstate="firing"}', eval_time: 4m}
      - {expr: 'ALERTS{alertname="OutriderNotificationsFailing",alertstate="firing"}', eval_time: 9m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderNotificationsFailing",alertstate="firing",severity="warning",job="outrider",instance="n1",receiver="ntfy"}', value: 1},
          {labels: 'ALERTS{alertname="OutriderNotificationsFailing",alertstate="firing",severity="warning",job="outrider",instance="n1",receiver="slack"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderNotificationsFailing",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderDnsOutOfStep: records that cannot be kept for a while; some that are late, and come right'
    interval: 30s
    input_series:
      - {series: 'outrider_dns_out_of_step{job="outrider",instance="n1"}', values: '0x2 1x20 0x60'}
      - {series: 'outrider_dns_out_of_step{job="outrider",instance="n2"}', values: '0x2 1x5 0x75'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderDnsOutOfStep",alertstate="firing"}', eval_time: 4m}
      - {expr: 'ALERTS{alertname="OutriderDnsOutOfStep",alertstate="firing"}', eval_time: 9m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderDnsOutOfStep",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderDnsOutOfStep",alertstate="firing"}', eval_time: 14m}
  - name: 'OutriderHaproxyDown: an HAProxy that does not answer; another one'
    interval: 30s
    input_series:
      - {series: 'outrider_haproxy_up{job="outrider",instance="n1"}', values: '1 0x4 1x4'}
      - {series: 'outrider_haproxy_up{job="outrider",instance="n2"}', values: '1x9'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderHaproxyDown",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderHaproxyDown",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderHaproxyDown",alertstate="firing",severity="critical",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderHaproxyDown",alertstate="firing"}', eval_time: 4m}
  - name: 'OutriderHaproxyDrift: three settings put right; two'
    interval: 30s
    input_series:
      - {series: 'outrider_haproxy_drift_total{job="outrider",instance="n1"}', values: '0x2 1 2 3x60'}
      - {series: 'outrider_haproxy_drift_total{job="outrider",instance="n2"}', values: '0x2 1 2x61'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderHaproxyDrift",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderHaproxyDrift",alertstate="firing"}', eval_time: 5m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderHaproxyDrift",alertstate="firing",severity="warning",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderHaproxyDrift",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderReloadFailed: a reload that failed; one that did not'
    interval: 30s
    input_series:
      - {series: 'outrider_haproxy_reloads_total{job="outrider",instance="n1",result="failure"}', values: '0x2 1x60'}
      - {series: 'outrider_haproxy_reloads_total{job="outrider",instance="n1",result="success"}', values: '1x62'}
      - {series: 'outrider_haproxy_reloads_total{job="outrider",instance="n2",result="failure"}', values: '3x62'}
      - {series: 'outrider_haproxy_reloads_total{job="outrider",instance="n2",result="success"}', values: '0+1x62'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderReloadFailed",alertstate="firing"}', eval_time: 1m}
      - {expr: 'ALERTS{alertname="OutriderReloadFailed",alertstate="firing"}', eval_time: 5m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderReloadFailed",alertstate="firing",severity="critical",job="outrider",instance="n1",result="failure"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderReloadFailed",alertstate="firing"}', eval_time: 20m}
  - name: 'OutriderSentinelNoQuorum: one of three sentinels is heard; two of three are; two of four are no majority'
    interval: 30s
    input_series:
      - {series: 'outrider_sentinel_up{job="outrider",instance="n1",sentinel="s1:26379"}', values: '1x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n1",sentinel="s2:26379"}', values: '1 0x6 1x13'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n1",sentinel="s3:26379"}', values: '1 0x6 1x13'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n2",sentinel="s1:26379"}', values: '1x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n2",sentinel="s2:26379"}', values: '1x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n2",sentinel="s3:26379"}', values: '0x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n3",sentinel="s1:26379"}', values: '1x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n3",sentinel="s2:26379"}', values: '1x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n3",sentinel="s3:26379"}', values: '0x20'}
      - {series: 'outrider_sentinel_up{job="outrider",instance="n3",sentinel="s4:26379"}', values: '0x3 1x17'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderSentinelNoQuorum",alertstate="firing"}', eval_time: 1m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderSentinelNoQuorum",alertstate="firing",severity="critical",job="outrider",instance="n3"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderSentinelNoQuorum",alertstate="firing"}', eval_time: 3m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderSentinelNoQuorum",alertstate="firing",severity="critical",job="outrider",instance="n1"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderSentinelNoQuorum",alertstate="firing"}', eval_time: 6m}
  - name: 'OutriderNoPrimaryOffered: a service whose primary is withdrawn; one that is switched'
    interval: 30s
    input_series:
      - {series: 'outrider_sentinel_switches_total{job="outrider",instance="n1",master="redis-main",result="offered"}', values: '0x20'}
      - {series: 'outrider_sentinel_primary{job="outrider",instance="n1",master="redis-main",address="r1:6379"}', values: '1x1 stale _x4 1x10'}
      - {series: 'outrider_sentinel_switches_total{job="outrider",instance="n1",master="redis-two",result="offered"}', values: '0x20'}
      - {series: 'outrider_sentinel_primary{job="outrider",instance="n1",master="redis-two",address="r1:6379"}', values: '1x2 stale'}
      - {series: 'outrider_sentinel_primary{job="outrider",instance="n1",master="redis-two",address="r2:6379"}', values: '_x4 1x10'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderNoPrimaryOffered",alertstate="firing"}', eval_time: 1m30s}
      - {expr: 'ALERTS{alertname="OutriderNoPrimaryOffered",alertstate="firing"}', eval_time: 2m30s, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderNoPrimaryOffered",alertstate="firing",severity="critical",job="outrider",instance="n1",master="redis-main",result="offered"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderNoPrimaryOffered",alertstate="firing"}', eval_time: 5m}
  - name: 'a dead HAProxy is one alert, not one for each of its services'
    interval: 30s
    input_series:
      - {series: 'outrider_haproxy_up{job="outrider",instance="n1"}', values: '0x10'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="web"}', values: '0x10'}
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '0x10'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname=~"OutriderServiceWithoutHealthyBackend|OutriderBackendDownEverywhere",alertstate="firing"}', eval_time: 4m}
  - name: 'what is told: the nodes are named'
    interval: 30s
    input_series:
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="web"}', values: '0x10'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n2",service="web"}', values: '0x10'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n3",service="web"}', values: '1x10'}
    alert_rule_test:
      - alertname: OutriderServiceWithoutHealthyBackend
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: outrider, service: web}
            exp_annotations:
              summary: 'web has no healthy backend on 2 node(s).'
              description: 'No backend of web passes its checks, as seen by n1 n2 .'
              runbook: docs/reference/metrics.md#outriderservicewithouthealthybackend
  - name: 'a fleet that is well, without sentinels, certificates, DNS and notifications, is silent'
    interval: 30s
    input_series:
      - {series: 'up{job="outrider",instance="n1"}', values: '1x60'}
      - {series: 'outrider_backend_up{job="outrider",instance="n1",service="web",backend="b1:80",node="b1"}', values: '1x60'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="web"}', values: '1x60'}
      - {series: 'outrider_isolated{job="outrider",instance="n1"}', values: '0x60'}
      - {series: 'outrider_haproxy_up{job="outrider",instance="n1"}', values: '1x60'}
      - {series: 'outrider_haproxy_drift_total{job="outrider",instance="n1"}', values: '0x60'}
      - {series: 'outrider_registry_serving_last_good{job="outrider",instance="n1"}', values: '0x60'}
      - {series: 'outrider_registry_last_good_timestamp_seconds{job="outrider",instance="n1"}', values: '-1000000x60'}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 1m}
      - {expr: 'ALERTS', eval_time: 20m}
  - name: 'OutriderServiceDown: down under passing checks; without a healthy backend; muted'
    interval: 30s
    input_series:
      - {series: 'outrider_service_down{job="outrider",instance="n1",service="web"}', values: '1x14 stale'}
      - {series: 'outrider_service_down{job="outrider",instance="n1",service="dead"}', values: '1x14 stale'}
      - {series: 'outrider_service_healthy_backends{job="outrider",instance="n1",service="dead"}', values: '0x14 1'}
      - {series: 'outrider_service_down{job="outrider",instance="n1",service="night"}', values: '1x14 stale'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="night"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderServiceDown",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderServiceDown",alertstate="firing"}', eval_time: 1m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderServiceDown",alertstate="firing",job="outrider",severity="critical",service="web"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderServiceDown",alertstate="firing"}', eval_time: 8m}
  - name: 'OutriderSeriousFault: a dead node; the cause of a service that is down; a lesser fault'
    interval: 30s
    input_series:
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="node",level="error",node="n2"}', values: '1x14 stale'}
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="gone",level="error",service="web"}', values: '1x14 stale'}
      - {series: 'outrider_service_down{job="outrider",instance="n1",service="web"}', values: '1x14 stale'}
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="dns",level="warn"}', values: '1x14 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderSeriousFault",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderSeriousFault",alertstate="firing"}', eval_time: 2m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderSeriousFault",alertstate="firing",job="outrider",severity="critical",instance="n1",kind="node",level="error",node="n2"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderSeriousFault",alertstate="firing"}', eval_time: 8m}
  - name: 'OutriderFault: a refused label; a short fault; one of a muted service'
    interval: 30s
    input_series:
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="name",level="warn"}', values: '1x14 stale'}
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="dns",level="warn"}', values: '_x8 1x5 stale'}
      - {series: 'outrider_causes{job="outrider",instance="n1",kind="backend",level="warn",service="night"}', values: '1x14 stale'}
      - {series: 'outrider_service_muted{job="outrider",instance="n1",service="night"}', values: '1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="OutriderFault",alertstate="firing"}', eval_time: 30s}
      - {expr: 'ALERTS{alertname="OutriderFault",alertstate="firing"}', eval_time: 6m, exp_samples: [
          {labels: 'ALERTS{alertname="OutriderFault",alertstate="firing",job="outrider",severity="warning",instance="n1",kind="name",level="warn"}', value: 1},
        ]}
      - {expr: 'ALERTS{alertname="OutriderFault",alertstate="firing"}', eval_time: 8m}
