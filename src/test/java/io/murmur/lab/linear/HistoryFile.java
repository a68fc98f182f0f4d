package io.murmur.lab.linear;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes histories as JSON lines, in the format of `src/test/java/io/murmur/lab/linear/HISTORIES.md`.
public final class HistoryFile {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> FIELDS =
            Set.of("client", "sent", "answered", "command", "transaction", "answer", "refused");
    private static final String BASE64 = "base64";
    private static final String ERROR = "error";

    private HistoryFile() {}

    /// Writes a line for each operation.
    public static void write(Path file, List<Operation> history) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (Operation operation : history) {
                out.write(MAPPER.writeValueAsString(lineOf(operation)));
                out.write('\n');
            }
        }
    }

    private static ObjectNode lineOf(Operation operation) {
        ObjectNode line = NODES.objectNode();
        line.put("client", operation.client());
        line.put("sent", operation.sentNanos());
        if (operation.isTransaction()) {
            ArrayNode commands = line.putArray("transaction");
            operation.commands().forEach(command -> commands.add(jsonOf(command)));
        } else {
            line.set("command", jsonOf(operation.commands().getFirst()));
        }
        switch (operation.outcome()) {
            case Operation.Outcome.Answered(var nanos, var answer) -> {
                line.put("answered", nanos);
                line.set("answer", jsonOf(answer));
            }
            case Operation.Outcome.Refused() -> line.put("refused", true);
            case Operation.Outcome.Unanswered() -> {}
        }
        return line;
    }

    private static ArrayNode jsonOf(Request command) {
        ArrayNode words = NODES.arrayNode();
        for (int i = 0; i < command.size(); i++) {
            words.add(jsonOf(command.bytesAt(i)));
        }
        return words;
    }

    private static JsonNode jsonOf(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean isText = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
        return isText
                ? NODES.stringNode(text)
                : NODES.objectNode().put(BASE64, Base64.getEncoder().encodeToString(bytes));
    }

    private static JsonNode jsonOf(Reply answer) {
        if (answer instanceof Reply.Int(var value)) {
            return NODES.numberNode(value);
        } else if (answer instanceof Reply.Bool(var value)) {
            return NODES.numberNode(value ? 1 : 0);
        } else if (answer instanceof Reply.Failure(var code, var sentence)) {
            return NODES.objectNode().put(ERROR, code + " " + sentence);
        }
        byte[] bytes = Answers.bytesOf(answer);
        List<Reply> elements = Answers.elementsOf(answer);
        if (elements == null) {
            return bytes == null ? NODES.nullNode() : jsonOf(bytes);
        }
        ArrayNode list = NODES.arrayNode();
        elements.forEach(element -> list.add(jsonOf(element)));
        return list;
    }

    /// Reads a file in UTF-8, or in UTF-16 with a byte-order mark.
    ///
    /// @throws IllegalArgumentException if a line cannot be parsed. The message names the line and the cause.
    public static List<Operation> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = StandardCharsets.UTF_8;
        if (bytes.length > 1 && (bytes[0] & 0xFF) + (bytes[1] & 0xFF) == 0xFE + 0xFF && bytes[0] < 0 && bytes[1] < 0) {
            charset = StandardCharsets.UTF_16;
        }
        String text = new String(bytes, charset);
        List<Operation> history = new ArrayList<>();
        int number = 0;
        for (String line : (text.startsWith("\uFEFF") ? text.substring(1) : text).split("\r?\n", -1)) {
            number++;
            try {
                if (!line.isBlank()) {
                    history.add(operationOf(MAPPER.readTree(line)));
                }
            } catch (JacksonException fault) {
                throw new IllegalArgumentException("line " + number + ": " + fault.getOriginalMessage(), fault);
            } catch (IllegalArgumentException fault) {
                throw new IllegalArgumentException("line " + number + ": " + fault.getMessage(), fault);
            }
        }
        return history;
    }

    private static Operation operationOf(JsonNode line) {
        require(line.isObject(), "an operation is an object", line);
        for (var field : line.properties()) {
            require(FIELDS.contains(field.getKey()), "unknown field", NODES.stringNode(field.getKey()));
        }
        JsonNode client = line.path("client");
        require(client.isString(), "\"client\" is a text", client);
        require(line.has("command") != line.has("transaction"), "either \"command\" or \"transaction\" is there", line);
        List<Request> commands = new ArrayList<>();
        if (line.has("command")) {
            commands.add(commandOf(line.path("command")));
        } else {
            JsonNode transaction = line.path("transaction");
            require(
                    transaction.isArray() && !transaction.isEmpty(),
                    "\"transaction\" is a list of commands",
                    transaction);
            transaction.forEach(command -> commands.add(commandOf(command)));
        }
        Operation operation = new Operation(
                client.stringValue(), commands, line.has("transaction"), timeOf(line, "sent"), outcomeOf(line));
        Facts.requireSupported(operation, Model.ENGINE);
        return operation;
    }

    private static void require(boolean condition, String rule, JsonNode found) {
        if (!condition) {
            String text = found.isMissingNode() ? "nothing" : found.toString();
            throw new IllegalArgumentException(rule + ", but here is " + text);
        }
    }

    private static long timeOf(JsonNode line, String field) {
        JsonNode time = line.path(field);
        require(time.canConvertToLong() && time.isIntegralNumber(), '"' + field + "\" is a whole number", time);
        return time.longValue();
    }

    private static Operation.Outcome outcomeOf(JsonNode line) {
        boolean isAnswered = line.has("answered") || line.has("answer");
        if (line.has("refused")) {
            JsonNode refused = line.path("refused");
            require(refused.isBoolean() && refused.booleanValue(), "\"refused\" is true or not there", refused);
            require(!isAnswered, "what was refused has no answer", line);
            return new Operation.Outcome.Refused();
        } else if (!isAnswered) {
            return new Operation.Outcome.Unanswered();
        }
        require(line.has("answer"), "with \"answered\" comes \"answer\"", line);
        return new Operation.Outcome.Answered(timeOf(line, "answered"), answerOf(line.path("answer")));
    }

    private static Request commandOf(JsonNode words) {
        require(words.isArray() && !words.isEmpty(), "a command is a list of texts", words);
        byte[][] arguments = new byte[words.size()][];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = bytesOf(words.get(i));
        }
        return Request.ofBytes(arguments);
    }

    private static byte[] bytesOf(JsonNode text) {
        if (text.isObject() && text.size() == 1 && text.path(BASE64).isString()) {
            return Base64.getDecoder().decode(text.path(BASE64).stringValue());
        }
        require(text.isString(), "a text is a string or {\"base64\": \"...\"}", text);
        return text.stringValue().getBytes(StandardCharsets.UTF_8);
    }

    private static Reply answerOf(JsonNode answer) {
        if (answer.isNull()) {
            return new Reply.Null();
        } else if (answer.isArray()) {
            List<Reply> elements = new ArrayList<>();
            answer.forEach(element -> elements.add(answerOf(element)));
            return new Reply.Array(elements);
        } else if (answer.isNumber()) {
            require(answer.isIntegralNumber() && answer.canConvertToLong(), "other numbers are texts", answer);
            return Reply.number(answer.longValue());
        } else if (answer.path(ERROR).isString() && answer.size() == 1) {
            String[] words = answer.path(ERROR).stringValue().split(" ", 2);
            return new Reply.Failure(words[0], words.length == 1 ? "" : words[1]);
        }
        return Reply.bulk(bytesOf(answer));
    }
}
