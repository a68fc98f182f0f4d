package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys of a [Manifest.Part] in ascending order by merging its layers. For each key, the entry in the
/// newest layer wins.
///
/// The reader does not decode past the key that it returns until the next call. [PartWriter] relies on this to read
/// the intact beginning of a damaged part.
final class PartReader {

    /// The readers of all layers, newest layer first.
    private final List<LayerReader> layers;

    /// The layers whose current entry has been consumed. The next call advances them.
    private final List<LayerReader> consumedLayers;

    PartReader(SealedFiles files, List<Manifest.Layer> layers) {
        this.layers = layers.reversed().stream()
                .map(layer -> new LayerReader(files, layer))
                .toList();
        this.consumedLayers = new ArrayList<>(this.layers);
    }

    /// Returns the next key, or null after the last key.
    ///
    /// @throws DamagedFile if a chunk is missing or damaged
    @Nullable
    DumpedKey next() throws IOException {
        LayerEntry entry = nextEntry();
        // An entry without content is a deletion, and is skipped.
        while (entry != null && entry.content() == null) {
            entry = nextEntry();
        }
        return entry == null ? null : entry.content();
    }

    /// Returns the entry with the lowest key among all layers, which may be a deletion. Returns null at the end.
    private @Nullable LayerEntry nextEntry() throws IOException {
        for (LayerReader layer : consumedLayers) {
            layer.advance();
        }
        consumedLayers.clear();
        LayerEntry lowest = null;
        for (LayerReader layer : layers) {
            LayerEntry entry = layer.current();
            if (entry == null) {
                continue;
            }
            int order = lowest == null ? -1 : entry.key().compareTo(lowest.key());
            if (order < 0) {
                lowest = entry;
                consumedLayers.clear();
            }
            // For an equal key, the newer layer came first and stays the winner. The older entry is consumed with it.
            if (order <= 0) {
                consumedLayers.add(layer);
            }
        }
        return lowest;
    }
}
