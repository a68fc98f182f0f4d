package io.murmur.engine;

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

    /// Returns the channel and message of each event since the last call. Leaves out `expired` events, because they
    /// depend on timing.
    ///
    /// @param publisher the client that marks the end. It publishes from a script, so that its message takes the
    ///     same path as the events.
    List<String> take(RawClient publisher) throws IOException {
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
