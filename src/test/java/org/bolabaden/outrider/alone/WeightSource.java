package org.bolabaden.outrider.alone;

/** What sets the weights of a backend's servers. */
enum WeightSource {
    FILE(""),
    AGENT(" agent-check agent-port {agentPort} agent-inter 2s"),
    SRV_RECORDS(" resolvers names resolve-prefer ipv4 init-addr none"),
    FILE_DESPITE_SRV_RECORDS(SRV_RECORDS.serverOptions + " resolve-opts ignore-weight");

    final String serverOptions;

    WeightSource(String serverOptions) {
        this.serverOptions = serverOptions;
    }

    boolean hasSrvRecords() {
        return this == SRV_RECORDS || this == FILE_DESPITE_SRV_RECORDS;
    }

    boolean isFile() {
        return this == FILE || this == FILE_DESPITE_SRV_RECORDS;
    }
}
