package io.murmur.lab.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that written histories can be read back, that common encodings are accepted, and that parse errors name
/// their line and cause.
final class HistoryFileTest {

    private static final String SET =
            "{\"client\":\"c1\",\"sent\":1,\"command\":[\"SET\",\"k\",\"ü\"],\"answered\":2,\"answer\":\"OK\"}";

    @TempDir
    private Path folder;

    @Test
    void historyRoundTrips() throws IOException {
        byte[] noText = {(byte) 0xFF, 0, 10, 13};
        Reply answers =
                Reply.array(Reply.bulk("OK"), Reply.bulk(noText), Replies.NULL, Reply.number(-7), Reply.error("no"));
        Request set = Request.ofBytes("SET".getBytes(StandardCharsets.UTF_8), noText, noText);
        Operation.Outcome answered = new Operation.Outcome.Answered(9, answers);
        List<Operation> history = List.of(
                Operation.transaction("c1", 1, answered, set, Request.of("GET", "k")),
                Operation.single("c2", 2, new Operation.Outcome.Unanswered(), "INCR", "line\r\nbreak"),
                Operation.single("c3", 3, new Operation.Outcome.Refused(), "GET", ""));
        Path file = folder.resolve("history.jsonl");
        HistoryFile.write(file, history);
        assertEquals(3, Files.readAllLines(file).size());
        assertEquals(
                history.stream().map(HistoryFileTest::textOf).toList(),
                HistoryFile.read(file).stream().map(HistoryFileTest::textOf).toList());
    }

    private static String textOf(Operation operation) {
        String answer = operation.outcome() instanceof Operation.Outcome.Answered(_, var told)
                ? Texts.format(told)
                : operation.outcome().toString();
        return String.join(
                " ",
                operation.client(),
                Long.toString(operation.sentNanos()),
                Long.toString(operation.endNanos()),
                Texts.format(operation),
                answer);
    }

    @Test
    void acceptsCommonEncodingsAndLineEndings() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            List<Operation> history = read(("\uFEFF" + SET + "\r\n" + SET + "\r\n\r\n").getBytes(charset));
            assertEquals(2, history.size());
            assertEquals("ü", history.getFirst().commands().getFirst().text(2));
        }
        assertEquals(1, read(SET.getBytes(StandardCharsets.UTF_8)).size());
        assertEquals(List.of(), read(new byte[0]));
    }

    @Test
    void documentedExampleHasDocumentedVerdict() throws IOException {
        String page = Files.readString(Path.of("src/test/java/io/murmur/lab/linear/HISTORIES.md"));
        String example =
                page.lines().filter(line -> line.startsWith("{\"client\"")).collect(Collectors.joining("\n"));
        List<Operation> history = read(example.getBytes(StandardCharsets.UTF_8));
        Verdict verdict = new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX).check(history);
        assertTrue(page.contains(history.size() + " operations, " + verdict + "\n"), verdict::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "answered":2    | "answerd":2    | unknown field, but here is "answerd"
        "sent":1        | "sent":1.5     | "sent" is a whole number, but here is 1.5
        "sent":1        | "sent":3       | the answer came before the operation was sent
        "sent":1        | "sent":1,"sent":1 | Duplicate Object property "sent"
        "client":"c1"   | "client":7     | "client" is a text, but here is 7
        "answer":"OK"   | "answer":0.5   | other numbers are texts, but here is 0.5
        "answer":"OK"   | "answer":true  | a text is a string or {"base64": "..."}, but here is true
        "SET"           | "SETT"         | the engine has no command "SETT"
        "SET"           | "GET"          | GET takes another number of arguments
        "k"             | 1              | a text is a string or {"base64": "..."}, but here is 1
        """)
    void errorNamesLineAndCause(String right, String wrong, String cause) {
        byte[] bytes = (SET + "\n" + SET.replace(right, wrong)).getBytes(StandardCharsets.UTF_8);
        var fault = assertThrows(IllegalArgumentException.class, () -> read(bytes));
        assertEquals("line 2: " + cause, fault.getMessage());
    }

    private List<Operation> read(byte[] bytes) throws IOException {
        return HistoryFile.read(Files.write(folder.resolve("saved.jsonl"), bytes));
    }
}
