package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtraTimeTest {
    private static final Key KEY = Key.of("k");
    private static final OperationId ID = new OperationId(1, 1);

    @ParameterizedTest
    @CsvSource({"1000, 10, 0", "13000, 10, 12000", "25, 1048525, 24576", "70000, 10, 60000"})
    void growsWithTheElementsAndBytesOfAWrite(int elements, int bytes, long millis) {
        var entry = new PutElements.Entry(Value.of("f"), Value.of("v".repeat(bytes)));
        var write = new PutElements(KeyType.HASH, Collections.nCopies(elements, entry));

        assertEquals(millis, ExtraTime.millisFor(new ClientOperation.Put(KEY, write, null, ID, AttemptCount.ONLY, 0)));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1000, 2000"})
    void growsWithTheWordsOfAProgram(int commands, long millis) {
        Value program = TestRunners.programOf(Collections.nCopies(commands, Request.of("SADD", "k", "m")))
                .encode();

        assertEquals(millis, ExtraTime.millisFor(new ClientOperation.Execute(List.of(KEY), program, ID)));
    }
}
