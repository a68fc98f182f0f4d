package io.murmur.transport.wire;

import io.murmur.capacity.CapacityFrame;
import io.murmur.capacity.CapacityMessage;
import io.murmur.capacity.IdleTime;
import io.murmur.capacity.LinkedReads;
import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.capacity.Usage;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// The messages about sizes and uses of keys in the golden frames.
final class CapacitySamples {

    private CapacitySamples() {}

    static Map<String, Message> golden() {
        var database = new CapacityMessage.OfDatabase(
                2, new Counters(1, 2, 300, 4), 5, List.of(new Usage(7, 70_000), Usage.NONE, new Usage(1, 9)));
        var sizes = new CapacityMessage.Sizes("cache", 0xA3, 300, List.of(0, 1, 255), List.of(database));
        var reads = new CapacityMessage.Reads("cache", Value.ofOwned(new byte[] {0x21, 2, 3, 4, -1}));
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("capacity-sizes", new CapacityFrame(sizes));
        named.put("capacity-reads", new CapacityFrame(reads));
        named.put("capacity-idle-request", new CapacityFrame(new CapacityMessage.IdleRequest(9, Key.of("cache:a"))));
        named.put("capacity-idle-reply", new CapacityFrame(new CapacityMessage.IdleReply(9, new IdleTime(300, true))));
        List<Long> bytesByAge =
                LongStream.range(0, 64).map(age -> age == 3 ? 300 : 0).boxed().toList();
        var ages = new CapacityMessage.Ages("cache", 2, Value.ofOwned(new byte[] {3, 1}), bytesByAge);
        named.put("capacity-ages", new CapacityFrame(ages));
        named.put("linked-reads", new LinkedReads("cache", true, List.of(0x01_21020304FFL, 0x100_0000000007L)));
        return named;
    }
}
