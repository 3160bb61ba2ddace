package org.bolabaden.outrider.support.redis;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the responses of the Vert.x client, which may be null or be thrown, into values. */
final class VertxResponseConverter {
    private VertxResponseConverter() {}

    /** A refusal by the server is a reply too; the result fails only when the client or the connection does. */
    static Future<Reply> outcome(AsyncResult<Response> done) {
        if (done.succeeded()) {
            return Future.succeededFuture(reply(done.result()));
        }
        return done.cause() instanceof Response refusal
                ? Future.succeededFuture(reply(refusal))
                : Future.failedFuture(done.cause());
    }

    static Reply reply(@Nullable Response response) {
        if (response == null) {
            return new Reply.Text("");
        }
        if (response.type() == ResponseType.MULTI) {
            List<Reply> values = new ArrayList<>(response.size());
            response.forEach(value -> values.add(reply(value)));
            return new Reply.Several(values);
        }
        String text = response.toString();
        return response.type() == ResponseType.ERROR ? new Reply.Refusal(text) : new Reply.Text(text);
    }
}
