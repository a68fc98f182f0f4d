package io.murmur.backup.load;

import io.murmur.resp.Request;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Splits one of the [Pieces] that the cluster has refused into two with the same effect.
final class Halves {

    /// The position of the index in `RESTORE key 0 "" MERGE-ITEMS index value...`.
    private static final int ITEM_INDEX_POSITION = 5;

    private Halves() {}

    /// Returns the halves of a piece, or an empty list if it is a single command with a single element.
    static List<List<TargetCommand>> of(List<TargetCommand> piece) {
        int half = piece.size() / 2;
        if (half > 0) {
            return List.of(piece.subList(0, half), piece.subList(half, piece.size()));
        }
        TargetCommand command = piece.getFirst();
        return halvesOf(command.request()).stream()
                .map(words -> List.of(new TargetCommand(command.database(), Resp.requestOf(words))))
                .toList();
    }

    private static List<List<Object>> halvesOf(Request request) {
        return switch (request.text(0)) {
            case "RPUSH", "SADD" -> halvesOf(request, 2, 1);
            case "HSET", "ZADD" -> halvesOf(request, 2, 2);
            case "SETRANGE" -> halvesOfRange(request);
            case "RESTORE" -> request.is(ITEM_INDEX_POSITION - 1, "MERGE-ITEMS") ? halvesOfItems(request) : List.of();
            default -> List.of();
        };
    }

    /// @param first the position of the first element
    /// @param width the number of words of each element
    private static List<List<Object>> halvesOf(Request request, int first, int width) {
        int middle = first + (request.size() - first) / width / 2 * width;
        if (middle == first) {
            return List.of();
        }
        List<Object> second = wordsOf(request, 0, first);
        second.addAll(wordsOf(request, middle, request.size()));
        return List.of(wordsOf(request, 0, middle), second);
    }

    private static List<List<Object>> halvesOfItems(Request request) {
        List<List<Object>> halves = halvesOf(request, ITEM_INDEX_POSITION + 1, 1);
        if (!halves.isEmpty()) {
            int itemCount = halves.getFirst().size() - ITEM_INDEX_POSITION - 1;
            halves.getLast().set(ITEM_INDEX_POSITION, request.number(ITEM_INDEX_POSITION) + itemCount);
        }
        return halves;
    }

    private static List<List<Object>> halvesOfRange(Request request) {
        byte[] name = request.bytesAt(1);
        long offset = request.number(2);
        byte[] bytes = request.bytesAt(3);
        int half = bytes.length / 2;
        return half == 0
                ? List.of()
                : List.of(
                        List.of("SETRANGE", name, offset, Arrays.copyOf(bytes, half)),
                        List.of("SETRANGE", name, offset + half, Arrays.copyOfRange(bytes, half, bytes.length)));
    }

    private static List<Object> wordsOf(Request request, int from, int to) {
        return new ArrayList<>(
                IntStream.range(from, to).mapToObj(request::bytesAt).toList());
    }
}
