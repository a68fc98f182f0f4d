package io.murmur.storage.rocks;

import java.util.Arrays;

/// The byte offsets in encoded write operations at which the [Committer] fills in the chain number. That number is
/// not known yet when the operations are encoded.
public final class ChainPlaces {

    public static final ChainPlaces NONE = new ChainPlaces();

    private int[] places = new int[1];
    private int size;

    public void add(int place) {
        if (size == places.length) {
            places = Arrays.copyOf(places, 2 * size);
        }
        places[size++] = place;
    }

    public int size() {
        return size;
    }

    public int at(int index) {
        return places[index];
    }
}
