package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.probe.Protocol;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the latency predictions for the profile `usa`, whose nodes are Virginia (0), Ohio (1) and Oregon (2).
final class PredictionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASSIVE     | true  | 0   | 0 0 0
        ACTIVE      | true  | 0   | 11 11 49
        ACTIVE      | false | 0   | 71 49 73
        RAFT        | true  | 0   | 11 22 84
        PAXOS       | true  | 2   | 122 98 49
        TWO_PHASE   | true  | 0 1 | 22 22 84
        TWO_PHASE   | false | 0 1 | 44 44 168
        THREE_PHASE | true  | 0 1 | 33 44 168
        THREE_PHASE | true  | 1 0 | 44 33 144
        """)
    void addsUpTheRoundTripsOfEachClient(Protocol protocol, boolean isWrite, String leaders, String expected) {
        Prediction prediction = new Prediction(Objects.requireNonNull(Network.profile("usa")));
        List<Integer> nodes =
                Stream.of(leaders.split(" ", -1)).map(Integer::valueOf).toList();
        assertEquals(
                expected,
                IntStream.range(0, 3)
                        .mapToObj(client -> Figures.formatExact(
                                prediction.predictMillis(protocol, isWrite, client, nodes, List.of(2, 0, 1))))
                        .collect(Collectors.joining(" ")));
    }
}
