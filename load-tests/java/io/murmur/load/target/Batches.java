package io.murmur.load.target;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Sends many elements with variadic commands, such as MSET, HSET or DEL.
public final class Batches {

    private static final int ELEMENTS_PER_COMMAND = 1_000;

    private Batches() {}

    /// Sends 1,000 elements per command, one command at a time.
    ///
    /// @param head the words before the elements
    /// @param element the words of the element with a given number
    /// @throws IOException unless each reply is OK or the number of elements in the command
    public static void send(RespClient client, List<String> head, int elements, IntFunction<List<String>> element)
            throws IOException {
        for (int from = 0; from < elements; from += ELEMENTS_PER_COMMAND) {
            int until = Math.min(elements, from + ELEMENTS_PER_COMMAND);
            List<String> words = new ArrayList<>(head);
            IntStream.range(from, until).mapToObj(element).forEach(words::addAll);
            client.expect(head.getFirst().equals("MSET") ? "OK" : until - from, words.toArray(String[]::new));
        }
    }
}
