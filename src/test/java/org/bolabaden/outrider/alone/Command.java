package org.bolabaden.outrider.alone;

/** A line for the runtime socket, in which {@link #SERVER} stands for the server's name. */
record Command(double at, int server, String line) {
    static final String SERVER = "{server}";

    /** Returns a {@code set server}, with such arguments as {@code state drain}. */
    static Command set(double at, int server, String arguments) {
        return new Command(at, server, "set server " + SERVER + " " + arguments);
    }

    /** Returns a command that takes only the server, such as {@code disable health}. */
    static Command of(double at, int server, String verb) {
        return new Command(at, server, verb + " " + SERVER);
    }

    Command sentAt(double time) {
        return new Command(time, server, line);
    }

    /** Whether it is a {@code set server} whose arguments begin so. */
    boolean sets(String arguments) {
        return line.startsWith("set server " + SERVER + " " + arguments);
    }

    boolean setsWeight() {
        return sets("weight");
    }

    /** Returns what stops working at the server's address in the file, which is why the operator sends the command. */
    AppServer.Left leaves() {
        return sets("addr") ? AppServer.Left.ALL : sets("check-") ? AppServer.Left.CHECK : AppServer.Left.NOTHING;
    }
}
