package io.murmur.messaging.pubsub;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// An item in the stream from one broker to another.
sealed interface Update {

    int SUBSCRIBED = 1;
    int LISTED = 2;
    int PUBLISHED = 3;
    int EVENTS_SET = 4;
    int RELAYED_TRACKING = 5;
    int RELAYED_MONITOR = 6;
    int RELAYED_SCRIPTS = 7;

    /// The sender's number of subscribers of a topic has changed to `count`.
    record Subscribed(Topic topic, int count) implements Update {}

    /// The sender has listed all topics that it had when the stream began.
    record Listed() implements Update {}

    /// A message for the subscribers of the receiver.
    record Published(Topic channel, Value payload) implements Update {}

    /// The latest keyspace event setting that the sender knows.
    record EventsSet(EventSetting setting) implements Update {}

    /// A message of another service, see [Broker#relay].
    record Relayed(RelayedService service, Value message) implements Update {}

    default byte[] encode() {
        BytesWriter out = new BytesWriter(64);
        switch (this) {
            case Subscribed(var topic, var count) ->
                write(topic, out.u8(SUBSCRIBED)).varint(count);
            case Listed() -> out.u8(LISTED);
            case Published(var channel, var payload) ->
                write(channel, out.u8(PUBLISHED)).shared(payload.bytes());
            case EventsSet(var setting) -> out.u8(EVENTS_SET).bytes(setting.encode());
            case Relayed(var service, var message) -> out.u8(tagOf(service)).shared(message.bytes());
        }
        return out.toByteArray();
    }

    /// Decodes an update.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    static Update decode(ByteSlice bytes) {
        BytesReader in = bytes.reader();
        int tag = in.u8();
        Update update = switch (tag) {
            case SUBSCRIBED -> new Subscribed(readTopic(in), in.count(Integer.MAX_VALUE));
            case LISTED -> new Listed();
            case PUBLISHED -> new Published(readTopic(in), Value.ofOwned(in.bytes()));
            case EVENTS_SET -> new EventsSet(EventSetting.decode(in.bytes()));
            case RELAYED_TRACKING -> new Relayed(RelayedService.TRACKING, Value.ofOwned(in.bytes()));
            case RELAYED_MONITOR -> new Relayed(RelayedService.MONITOR, Value.ofOwned(in.bytes()));
            case RELAYED_SCRIPTS -> new Relayed(RelayedService.SCRIPTS, Value.ofOwned(in.bytes()));
            default -> throw new MalformedBytes("unknown type of broker update: " + tag);
        };
        in.expectEnd();
        return update;
    }

    private static int tagOf(RelayedService service) {
        return switch (service) {
            case TRACKING -> RELAYED_TRACKING;
            case MONITOR -> RELAYED_MONITOR;
            case SCRIPTS -> RELAYED_SCRIPTS;
        };
    }

    private static BytesWriter write(Topic topic, BytesWriter out) {
        int kind = switch (topic.kind()) {
            case CHANNEL -> 0;
            case PATTERN -> 1;
            case SHARD_CHANNEL -> 2;
        };
        return out.u8(kind).bytes(topic.name().bytes());
    }

    private static Topic readTopic(BytesReader in) {
        Topic.Kind kind = switch (in.u8()) {
            case 0 -> Topic.Kind.CHANNEL;
            case 1 -> Topic.Kind.PATTERN;
            case 2 -> Topic.Kind.SHARD_CHANNEL;
            default -> throw new MalformedBytes("a topic has an unknown kind");
        };
        return new Topic(kind, Value.ofOwned(in.bytes()));
    }
}
