package io.murmur.storage.journal;

import io.murmur.storage.DataDirectory;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/// The Pekko extension through which the journal and snapshot plug-ins find the data directory and the event decoders
/// of their actor system. Thread-safe.
public final class StorageExtension implements Extension {

    private static final Id ID = new Id();

    private final ConcurrentHashMap<Integer, Function<byte[], Object>> decoders = new ConcurrentHashMap<>();
    private volatile @Nullable DataDirectory dataDirectory;

    private volatile boolean hasOneWriter;

    private StorageExtension() {}

    public static StorageExtension of(ActorSystem system) {
        return ID.get(system);
    }

    /// Sets the data directory. Must be called before the first persistent actor starts.
    public StorageExtension setDataDirectory(DataDirectory directory) {
        dataDirectory = directory;
        return this;
    }

    /// Sets the number of lanes. A single lane shares the journal's thread, and has nothing to do while it waits for
    /// the disk. The journal then writes on that thread.
    public StorageExtension setLanes(int lanes) {
        hasOneWriter = lanes == 1;
        return this;
    }

    boolean hasOneWriter() {
        return hasOneWriter;
    }

    /// Sets the function that decodes records with the [io.murmur.storage.StorableEvent#recordTag] `tag`.
    public StorageExtension registerDecoder(int tag, Function<byte[], Object> decoder) {
        decoders.put(tag, decoder);
        return this;
    }

    DataDirectory dataDirectory() {
        DataDirectory directory = dataDirectory;
        if (directory == null) {
            throw new IllegalStateException("the data directory was not handed to the storage extension");
        }
        return directory;
    }

    Object decodeRecord(int tag, byte[] record) {
        Function<byte[], Object> decoder = decoders.get(tag);
        if (decoder == null) {
            throw new IllegalStateException("journal records with tag " + tag
                    + " are not known to this version: start the version of Murmur that wrote them");
        }
        return decoder.apply(record);
    }

    private static final class Id extends AbstractExtensionId<StorageExtension> {
        @Override
        public StorageExtension createExtension(ExtendedActorSystem system) {
            return new StorageExtension();
        }
    }
}
