package io.murmur.server.redis.leaderless.collection;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.MatchLimit;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One call of `SSCAN`, `HSCAN` or `ZSCAN` on a leaderless key. The arguments are `key cursor [MATCH pattern] [COUNT
/// n] [NOVALUES]`. An element that exists during the whole scan is returned on exactly one page.
public final class ElementScan {

    private static final int COUNT_DEFAULT = 10;
    private static final int COUNT_MAX = 10_000;

    private final long fromPosition;
    private int count = COUNT_DEFAULT;
    private @Nullable GlobPattern pattern;
    private boolean omitsValues;

    private ElementScan(long fromPosition) {
        this.fromPosition = fromPosition;
    }

    /// Parses the cursor and the options of the request.
    public static ElementScan parse(Request request) {
        ElementScan scan = new ElementScan(ElementCursor.parse(request.text(2)));
        // The options follow the command name, the key and the cursor.
        int index = 3;
        while (index < request.size()) {
            index += scan.readOption(request, index);
        }
        return scan;
    }

    /// Parses the option at argument `index`, and returns the number of arguments that it takes up.
    private int readOption(Request request, int index) {
        boolean hasArgument = index + 1 < request.size();
        if (hasArgument && request.is(index, "MATCH")) {
            pattern = new GlobPattern(request.bytesAt(index + 1));
        } else if (hasArgument && request.is(index, "COUNT")) {
            count = Math.min(COUNT_MAX, Arguments.pageSize(request, index + 1));
        } else if (request.is(index, "NOVALUES") && request.is(0, "HSCAN")) {
            omitsValues = true;
            return 1;
        } else {
            throw CommandError.invalidScanOption(request, index);
        }
        return 2;
    }

    /// Returns the next cursor and the requested page of `elements`.
    ///
    /// @param valueToReply converts the value of an element to a reply; null to return only names
    public Reply reply(SortedMap<Value, Sibling> elements, @Nullable Function<Sibling, Reply> valueToReply) {
        ElementPage page = ElementPage.of(elements.keySet(), fromPosition, count);
        List<Reply> replies = new ArrayList<>();
        MatchLimit limit = new MatchLimit();
        for (Value name : page.names()) {
            // As in Redis, the pattern is applied after the page is chosen, so a page may be empty.
            if (pattern != null && !pattern.matches(name.bytes(), limit)) {
                continue;
            }
            replies.add(Reply.bulk(name.bytes()));
            if (valueToReply != null && !omitsValues) {
                replies.add(valueToReply.apply(Objects.requireNonNull(elements.get(name))));
            }
        }
        return Reply.array(Reply.bulk(ElementCursor.format(page.nextPosition())), new Reply.Array(replies));
    }
}
