package org.bolabaden.outrider.support.redis;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Describes why a connection to Redis failed, for operators. No description has a password, since no input has one. */
public final class ConnectionError {
    private static final int MAX_MESSAGE = 200;
    static final String REFUSED = "refused: ";
    static final String UNREADABLE_PASSWORD = "password file ";
    private static final String REFUSED_LOGIN = "authentication failed";

    private ConnectionError() {}

    /** Returns true if that description says that the server has refused the login. */
    public static boolean isRefusedLogin(String why) {
        return why.startsWith(REFUSED_LOGIN);
    }

    /** Returns true if that description says that a Redis server has refused the login or a command. */
    public static boolean isRefusal(String why) {
        return isRefusedLogin(why) || why.startsWith(REFUSED);
    }

    /** Returns one printable line that describes the failure. */
    public static String why(Throwable fault) {
        String text = String.valueOf(fault.getMessage());
        String why = switch (fault) {
            case TimeoutException late -> text;
            case UnknownHostException none -> "its host name does not resolve";
            case ConnectException none ->
                text.startsWith("Connection refused") ? "connection refused" : "cannot be reached: " + text;
            case RedisProtocolException nonsense ->
                "connection closed: " + text + "; expected a Redis or a Sentinel: see what listens there";
            case RedisErrorReplyException refusal
            when refusal.isOfLogin() ->
                REFUSED_LOGIN + " (" + refusal.code() + "): check that the password file has the right" + " password";
            case RedisErrorReplyException refusal -> REFUSED + text;
            case NoSuchFileException none -> ConfigExcerptRedactor.missing(Path.of(text)) + " does not exist";
            case AccessDeniedException none -> text + " may not be read";
            case SSLException broken -> "TLS: " + text;
            default -> text;
        };
        return PrintableText.line(why, MAX_MESSAGE);
    }
}
