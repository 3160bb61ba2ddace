package org.bolabaden.outrider.alone;

import org.bolabaden.outrider.support.process.FreePorts;

/** The ports of a round. Its backends share them, since each server and frontend has a loopback address of its own. */
record Ports(int server, int check, int spare, int agent, int dns, int alone, int ours) {
    static Ports free() {
        return new Ports(
                FreePorts.next(),
                FreePorts.next(),
                FreePorts.next(),
                FreePorts.next(),
                FreePorts.next(),
                FreePorts.next(),
                FreePorts.next());
    }

    String fill(String file) {
        return file.replace("{port}", "" + server)
                .replace("{checkPort}", "" + check)
                .replace("{sparePort}", "" + spare)
                .replace("{agentPort}", "" + agent)
                .replace("{dnsPort}", "" + dns);
    }
}
