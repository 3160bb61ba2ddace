package org.bolabaden.outrider.support.redis;

import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Thrown when a Redis server refuses a command. The message quotes the server, except after {@code AUTH}: that error
 * may repeat the password, so only its code is kept.
 */
public final class RedisErrorReplyException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_MESSAGE = 200;

    private final String code;
    private final boolean login;

    private RedisErrorReplyException(String message, String code, boolean login) {
        super(message, null, false, false);
        this.code = code;
        this.login = login;
    }

    static RedisErrorReplyException of(Reply.Refusal refusal, String command) {
        boolean login = command.equals("AUTH");
        String kind = refusal.code().toUpperCase(java.util.Locale.ROOT);
        return new RedisErrorReplyException(
                login ? kind : PrintableText.line(refusal.message(), MAX_MESSAGE), kind, login);
    }

    /** Returns the error's code, such as {@code WRONGPASS}, {@code NOPERM} or {@code ERR}. */
    public String code() {
        return code;
    }

    /** Returns true if the refused command was {@code AUTH}. */
    public boolean isOfLogin() {
        return login;
    }
}
