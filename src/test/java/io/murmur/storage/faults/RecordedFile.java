package io.murmur.storage.faults;

import io.murmur.storage.faults.DiskRecord.Entry;
import io.murmur.storage.faults.DiskRecord.Kind;
import io.murmur.storage.faults.DiskRecord.Loss;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/// The operations on one recorded file, and how many of them are synced.
final class RecordedFile {

    private static final int SECTOR_BYTES = 512;

    private final List<Entry> calls = new ArrayList<>();
    private int begun;
    private int synced;

    void add(Entry call) {
        calls.add(call);
    }

    void syncBegins() {
        begun = calls.size();
    }

    void syncEnded() {
        synced = begun;
    }

    /// Returns what a power cut leaves: everything that is synced, and a random part of the rest. A file grows
    /// in order, so if the end of a write is lost, everything after it is lost, too.
    byte[] content(Loss loss, Random random) {
        byte[] content = new byte[capacity()];
        int size = 0;
        boolean grows = true;
        for (int at = 0; at < calls.size(); at++) {
            Entry call = calls.get(at);
            int length = call.bytes().length;
            if (at >= synced && loss == Loss.SECTORS && length > 0 && call.at() + length <= size) {
                writeSomeSectors(call, content, random);
                continue;
            }
            if (at >= synced) {
                boolean isLost = loss == Loss.ALL || random.nextBoolean();
                length = isLost ? 0 : random.nextInt(length + 1);
            }
            int end = (int) call.at() + length;
            if (call.kind() == Kind.TRUNCATE) {
                size = at < synced || loss != Loss.ALL ? truncated(content, size, (int) call.at()) : size;
            } else if (end <= size || grows) {
                System.arraycopy(call.bytes(), 0, content, (int) call.at(), length);
                grows &= length == call.bytes().length || call.at() + call.bytes().length <= size;
                size = length == 0 ? size : Math.max(size, end);
            }
        }
        return Arrays.copyOf(content, size);
    }

    private static void writeSomeSectors(Entry call, byte[] content, Random random) {
        int start = (int) call.at();
        int end = start + call.bytes().length;
        for (int sector = start - start % SECTOR_BYTES; sector < end; sector += SECTOR_BYTES) {
            int from = Math.max(start, sector);
            if (random.nextInt(4) > 0) {
                System.arraycopy(
                        call.bytes(), from - start, content, from, Math.min(end, sector + SECTOR_BYTES) - from);
            }
        }
    }

    private static int truncated(byte[] content, int before, int size) {
        if (size < before) {
            Arrays.fill(content, size, before, (byte) 0);
        }
        return size;
    }

    private int capacity() {
        return calls.stream()
                .mapToInt(call -> (int) call.at() + (call.kind() == Kind.WRITE ? call.bytes().length : 0))
                .max()
                .orElse(0);
    }
}
