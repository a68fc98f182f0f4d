package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.probe.Protocol;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the latency predictions. The nodes of the profile `usa` are Virginia (0), Ohio (1) and Oregon (2).
final class PredictionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASSIVE     | true  | 0   | 0 0 0
        ACTIVE      | true  | 0   | 11 11 49
        ACTIVE      | false | 0   | 11 11 49
        RAFT        | true  | 1   | 11 11 49
        RAFT        | false | 0   | 11 11 73
        PAXOS       | true  | 2   | 73 49 49
        TWO_PHASE   | true  | 0 1 | 11 11 73
        TWO_PHASE   | false | 1 1 | 22 22 98
        THREE_PHASE | true  | 0 1 | 22 22 146
        THREE_PHASE | true  | 1 0 | 22 22 122
        """)
    void addsUpTheRoundTripsOfEachClient(Protocol protocol, boolean isWrite, String leaders, String expected) {
        Prediction prediction = new Prediction(Objects.requireNonNull(Network.profile("usa")));
        List<Integer> nodes =
                Stream.of(leaders.split(" ", -1)).map(Integer::valueOf).toList();
        assertEquals(
                expected,
                IntStream.range(0, 3)
                        .mapToObj(client ->
                                Figures.formatExact(prediction.predictMillis(protocol, isWrite, client, nodes)))
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        usa      | 11 11 49       | Ohio
        europe   | 10 10 15       | London
        atlantic | 71 71 73       | Virginia
        five     | 60 49 60 71 86 | Ohio
        """)
    void findsTheLowerBoundAndTheBestLeader(String profile, String bounds, String best) throws Exception {
        Network network = Network.requireProfile(profile);
        Prediction prediction = new Prediction(network);
        assertEquals(
                bounds,
                IntStream.range(0, network.size())
                        .mapToObj(client -> Figures.formatExact(prediction.lowerBoundMillis(Protocol.RAFT, client)))
                        .collect(Collectors.joining(" ")));
        assertEquals(List.of(network.locations().indexOf(best)), prediction.bestLeaders());
    }

    @Test
    void needsAMajorityBeyondTheLeaderWithFiveSites() throws Exception {
        Prediction prediction = new Prediction(Network.requireProfile("five"));
        assertEquals(11 + 49, prediction.predictMillis(Protocol.RAFT, true, 0, List.of(1)));
    }
}
