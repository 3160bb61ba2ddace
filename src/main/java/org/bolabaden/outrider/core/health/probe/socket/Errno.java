package org.bolabaden.outrider.core.health.probe.socket;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;

/** Linux's error numbers, negated as {@link SystemCalls} returns them. */
final class Errno {

    static final int EINTR = -4;
    static final int EAGAIN = -11;
    static final int EAFNOSUPPORT = -97;
    static final int EALREADY = -114;
    static final int EINPROGRESS = -115;
    static final int ENOTCONN = -107;
    private static final int ENOMEM = -12;
    private static final int ENFILE = -23;
    private static final int EMFILE = -24;
    private static final int EPIPE = -32;
    private static final int ECONNRESET = -104;
    private static final int ENOBUFS = -105;
    private static final int ETIMEDOUT = -110;
    private static final int ECONNREFUSED = -111;
    private static final int EHOSTUNREACH = -113;

    private Errno() {}

    /** Returns a system call's result, or throws if it is an error number. */
    static int checked(int result) throws IOException {
        return checked(result, false);
    }

    /** Returns a system call's result, or throws the exception that the JDK's TCP or UDP channel would throw. */
    static int checked(int result, boolean datagrams) throws IOException {
        if (result >= 0) {
            return result;
        }
        throw switch (result) {
            case ECONNREFUSED ->
                datagrams ? new PortUnreachableException() : new ConnectException("Connection refused");
            case ETIMEDOUT -> new ConnectException("Connection timed out");
            case EHOSTUNREACH -> new NoRouteToHostException("No route to host");
            case ECONNRESET, EPIPE, ENOTCONN -> new SocketException("Connection reset");
            case EMFILE -> new SocketException("Too many open files");
            case ENFILE -> new SocketException("Too many open files in system");
            case ENOMEM, ENOBUFS -> new SocketException("No buffer space available");
            default -> new SocketException("errno " + -result);
        };
    }
}
