package io.murmur.engine;

import io.murmur.server.redis.fixture.ExactClient;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Collects the keyspace events and messages of one server.
final class EventCollector implements AutoCloseable {

    private static final String END = "end-of-events";

    private final RawClient subscriber;

    EventCollector(RawClient subscriber) throws IOException {
        this.subscriber = subscriber;
        subscriber.ask("CONFIG", "SET", "notify-keyspace-events", "EAn");
        subscriber.ask("PSUBSCRIBE", "*");
    }

    /// Channel and message of each since the last call. When `expired` comes depends on the moment, so it is left out.
    ///
    /// @param publisher marks the end by a script, whose message takes the same way as events
    List<String> take(ExactClient publisher) throws IOException {
        publisher.ask("EVAL", "redis.call('publish', ARGV[1], '')", "0", END);
        List<String> found = new ArrayList<>();
        for (String one = subscriber.read(); !one.contains(END); one = subscriber.read()) {
            found.add(one.replaceAll("[\",\\[\\]]", "").substring("pmessage * ".length()));
        }
        found.removeIf(one -> one.contains("__:expired "));
        return found;
    }

    @Override
    public void close() throws IOException {
        subscriber.close();
    }
}
