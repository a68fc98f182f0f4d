package io.murmur.messaging.pubsub;

import io.murmur.bytes.ByteChain;
import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The receiving end of an [OutgoingStream]. It also holds the subscriber counts that the sender has reported. Not
/// thread-safe.
final class IncomingStream {

    /// The maximum size of an update, which is above the largest configurable value size.
    private static final int UPDATE_BYTES_MAX = 513 << 20;

    private final long bootId;
    private final long number;
    private final TopicCounts counts = new TopicCounts();
    /// The received parts of an incomplete update.
    private final List<ByteSlice> partial = new ArrayList<>();
    private int partialBytes;
    private boolean hasAllTopics;
    private long nextSequence;
    private long receivedUpdates;
    private long applied;

    /// @param bootId the id of the sender's process
    IncomingStream(long bootId, long number) {
        this.bootId = bootId;
        this.number = number;
    }

    long number() {
        return number;
    }

    TopicCounts counts() {
        return counts;
    }

    /// Returns whether [#counts] has all topics of the sender.
    boolean hasAllTopics() {
        return hasAllTopics;
    }

    /// Processes a segment if it is the next one in the sequence, and ignores it otherwise.
    ///
    /// @throws MalformedBytes if the segment is not valid
    void receive(
            long sequence,
            Value segment,
            Consumer<Update.Published> messages,
            Consumer<EventSetting> settings,
            Consumer<Update.Relayed> relayed) {
        if (sequence != nextSequence) {
            return;
        }
        nextSequence++;
        BytesReader in = new BytesReader(segment.bytes());
        while (!in.isAtEnd()) {
            partial.add(in.slice(in.count(UPDATE_BYTES_MAX - partialBytes)));
            partialBytes += partial.getLast().length();
            // The flag after each piece says whether the update ends there.
            if (in.u8() == 0) {
                continue;
            }
            ByteSlice encodedUpdate = ByteChain.of(partial).slice(0, partialBytes);
            partial.clear();
            partialBytes = 0;
            receivedUpdates++;
            switch (Update.decode(encodedUpdate)) {
                case Update.Subscribed(var topic, var count) -> counts.set(topic, count);
                case Update.Listed() -> hasAllTopics = true;
                case Update.Published message -> messages.accept(message);
                case Update.EventsSet(var setting) -> settings.accept(setting);
                case Update.Relayed message -> relayed.accept(message);
            }
        }
    }

    /// Returns the number of updates that have arrived.
    long receivedUpdates() {
        return receivedUpdates;
    }

    /// Records that the first `count` updates have taken effect.
    void applied(long count) {
        applied = Math.max(applied, count);
    }

    BrokerFrame.Receipt receipt() {
        return new BrokerFrame.Receipt(bootId, number, nextSequence, applied);
    }
}
