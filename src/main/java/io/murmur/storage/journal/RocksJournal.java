package io.murmur.storage.journal;

import io.murmur.storage.JournalStore;
import io.murmur.storage.StorableEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentImpl;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.util.ByteString;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/// The journal plug-in for Pekko Persistence. The atomic writes of one call become one request to the
/// [io.murmur.storage.rocks.Committer], which groups requests into one synced write to the disk.
///
/// An event that cannot be serialized rejects its atomic write only. A failed write to the disk fails all requests,
/// and the node stops. Tags are dropped, since no query uses them. For a [io.murmur.storage.StorableEvent] only its
/// own bytes are stored, without manifest and time.
public final class RocksJournal extends AsyncWriteJournal {

    private static final String NO_WRITER = "";

    private final StorageExtension storage = StorageExtension.of(context().system());
    private final JournalStore journal = new JournalStore(storage.dataDirectory());
    private final Serialization serialization =
            SerializationExtension.get(context().system());
    private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();

    /// Writes all events of the call in one atomic write. The events belong to one actor, whose journal would have a
    /// gap if an earlier part failed and a later part succeeded.
    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> messages) {
        List<Optional<Exception>> rejections = new ArrayList<>();
        List<CompletableFuture<Void>> writes = new ArrayList<>(1);
        Map<String, JournalStore.Append> appends = new LinkedHashMap<>();
        for (AtomicWrite message : messages) {
            try {
                List<Entry> entries = toEntries(message);
                JournalStore.Append append = appends.computeIfAbsent(message.persistenceId(), journal::append);
                entries.forEach(entry -> entry.addTo(append));
                rejections.add(Optional.empty());
            } catch (Exception unserializable) {
                rejections.add(Optional.of(unserializable));
            }
        }
        appends.values().forEach(append -> writes.add(storage.hasOneWriter() ? append.writeIfIdle() : append.submit()));
        boolean allAccepted = rejections.stream().allMatch(Optional::isEmpty);
        // Pekko accepts an empty result to mean that no write was rejected.
        Iterable<Optional<Exception>> results = allAccepted ? List.of() : rejections;
        CompletableFuture<Void> allWrites = writes.size() == 1
                ? writes.getFirst()
                : CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new));
        return FutureConverters.asScala(allWrites.thenApply(_ -> results));
    }

    /// An event that is ready to be written: a [io.murmur.storage.StorableEvent], or the serialized bytes of another
    /// one.
    private sealed interface Entry {
        void addTo(JournalStore.Append append);
    }

    private record Storable(long sequence, StorableEvent event) implements Entry {
        @Override
        public void addTo(JournalStore.Append append) {
            append.add(sequence, event);
        }
    }

    private record Serialized(long sequence, ByteString bytes) implements Entry {
        @Override
        public void addTo(JournalStore.Append append) {
            append.add(sequence, bytes.toArrayUnsafe());
        }
    }

    private List<Entry> toEntries(AtomicWrite message) {
        List<Entry> entries = new ArrayList<>(message.payload().size());
        for (PersistentRepr original : CollectionConverters.asJava(message.payload())) {
            PersistentRepr event =
                    original.payload() instanceof Tagged tagged ? original.withPayload(tagged.payload()) : original;
            entries.add(
                    event.payload() instanceof StorableEvent storable
                            ? new Storable(event.sequenceNr(), storable)
                            : new Serialized(
                                    event.sequenceNr(),
                                    ByteString.fromArrayUnsafe(
                                            serialization.serialize(event).get())));
        }
        return entries;
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequence) {
        return FutureConverters.asScala(journal.deleteTo(persistenceId, toSequence));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
        var range = new JournalStore.Range(from, to, max);
        return FutureConverters.asScala(
                journal.replay(persistenceId, range, record -> replay.accept(decodeRecord(persistenceId, record))));
    }

    /// Decodes a journal record, and gives all events the same writer id. A journal never has two writers, so records
    /// do not store a writer. With different ids, Pekko's replay filter would drop the events that it attributes to
    /// an older writer.
    private PersistentRepr decodeRecord(String persistenceId, JournalStore.Recovered record) {
        if (record.kind() == JournalStore.SERIALIZED) {
            PersistentRepr event = serialization
                    .deserialize(record.content(), PersistentImpl.class)
                    .get();
            return event.update(record.sequence(), persistenceId, event.deleted(), event.sender(), NO_WRITER);
        }
        // The event has no manifest, is not deleted, and has no sender.
        return PersistentRepr.apply(
                storage.decodeRecord(record.kind(), record.content()),
                record.sequence(),
                persistenceId,
                "",
                false,
                system.provider().deadLetters(),
                NO_WRITER);
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
        return FutureConverters.asScala(journal.highestSequence(persistenceId));
    }
}
