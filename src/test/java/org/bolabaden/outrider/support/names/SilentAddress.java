package org.bolabaden.outrider.support.names;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A port on loopback at which an attempt to connect gets no response, because the listener's queue is full. */
public final class SilentAddress implements AutoCloseable {
    private final ServerSocket listener;
    private final List<Socket> queued = new ArrayList<>();

    public SilentAddress(String address, int port) throws IOException {
        listener = new ServerSocket(port, 1, InetAddress.ofLiteral(address));
        try {
            while (queued.size() < 16) {
                queued.add(new Socket());
                queued.getLast().connect(new InetSocketAddress(address, port), 100);
            }
            throw new AssertionError("the queue of " + listener + " takes more than 16 connections");
        } catch (SocketTimeoutException full) {
            // The kernel drops every further SYN.
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket one : queued) {
            one.close();
        }
        listener.close();
    }
}
