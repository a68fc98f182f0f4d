package io.murmur.server.redis.connection;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replaces temporary errors of `SCAN`, `HSCAN`, `SSCAN` and `ZSCAN` with an empty page, for clients that cannot
/// handle such errors.
///
/// phpredis up to version 5.3 does not read an error reply to these commands to its end. It takes the rest of the
/// error as the reply to its next command, and from then on returns the value of one key for another. The bug is
/// little known, because in Redis a scan never fails due to an outage or overload.
///
/// Instead of the error, the client gets an empty page with the cursor that it sent, after a short pause. To the
/// client this means that nothing was found yet and the scan continues. Closing the connection would not work,
/// because phpredis would reconnect and forget which database it had selected.
///
/// Newer clients identify themselves with `HELLO` or `CLIENT SETINFO`. They get the real error.
final class UnreadErrors {

    private static final List<String> ELEMENT_SCANS = List.of("HSCAN", "SSCAN", "ZSCAN");
    private static final List<String> TEMPORARY_ERRORS = List.of("OVERLOADED", "TRYAGAIN", "CLUSTERDOWN");
    /// A cursor for the beginning of a scan. The reply cannot use "0", because in a reply that means the end.
    private static final String START_CURSOR = "1";

    private UnreadErrors() {}

    /// Returns the empty page that replaces `reply`, or null if the client can be sent `reply` itself.
    static @Nullable Reply emptyPageFor(Reply reply, Request request, Session session) {
        if (session.hasIdentifiedItself()
                || !(reply instanceof Reply.Failure(var code, _))
                || !TEMPORARY_ERRORS.contains(code)) {
            return null;
        }
        boolean isElementScan = ELEMENT_SCANS.stream().anyMatch(name -> request.is(0, name));
        if (!isElementScan && !request.is(0, "SCAN")) {
            return null;
        }
        String cursor = request.text(isElementScan ? 2 : 1);
        return Reply.array(Reply.bulk(cursor.equals("0") ? START_CURSOR : cursor), Replies.EMPTY_ARRAY);
    }
}
