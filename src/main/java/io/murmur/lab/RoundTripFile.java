package io.murmur.lab;

import io.murmur.bytes.ByteOrderMark;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Reads the file of `--round-trips`. Each line has the names of two locations and the round-trip time between them
/// in milliseconds.
///
/// Fields are separated by tabs, semicolons, commas or spaces, so the file can be exported from a spreadsheet. The
/// first line may be a header, and `#` starts a comment. If both directions of a pair are given, their mean is used.
public final class RoundTripFile {

    private static final int LOCATIONS_MIN = 3;
    private static final int LOCATIONS_MAX = 5;
    private static final int NAME_CHARS_MAX = 40;
    private static final int LINE_CHARS_MAX = 500;
    private static final int BYTES_MAX = 1 << 20;
    private static final int FIELDS = 3;
    private static final String EXAMPLE = "Paris, Berlin, 18";

    private final Path file;
    private final List<String> locations = new ArrayList<>();
    private final Map<List<String>, Double> millisByPair = new LinkedHashMap<>();
    private boolean isFirstLine = true;

    private RoundTripFile(Path file) {
        this.file = file;
    }

    public static Network read(Path file) throws CommandFailed {
        RoundTripFile reader = new RoundTripFile(file);
        List<String> lines = reader.text().lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            reader.readLine(lines.get(i), "line " + (i + 1));
        }
        return reader.buildNetwork();
    }

    private CommandFailed usageError(String message) {
        return new CommandFailed(ExitCode.USAGE, file + ": " + message);
    }

    private String text() throws CommandFailed {
        if (Files.isDirectory(file)) {
            throw usageError("it is a directory; name a file in it");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX);
            if (in.read() >= 0) {
                throw usageError("it has more than 1 MiB, so it is not a list of round trips");
            }
            String text =
                    charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return ByteOrderMark.removeAll(text).replace('\u00A0', ' ');
        } catch (CharacterCodingException otherEncoding) {
            throw usageError("it is not text in UTF-8; save it as UTF-8");
        } catch (IOException unreadable) {
            throw new CommandFailed(ExitCode.USAGE, FileErrors.describe(unreadable));
        }
    }

    /// Returns UTF-16 if the bytes begin with its byte order mark, and UTF-8 otherwise.
    private static Charset charsetOf(byte[] bytes) {
        int mark = bytes.length < 2
                ? 0
                : Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private void readLine(String line, String lineLabel) throws CommandFailed {
        if (line.length() > LINE_CHARS_MAX) {
            throw usageError(lineLabel + " is too long for two locations and a round trip, such as: " + EXAMPLE);
        } else if (line.chars().anyMatch(character -> Character.isISOControl(character) && character != '\t')) {
            throw usageError(lineLabel + " has control characters; save the file as plain text in UTF-8");
        }
        List<String> fields = splitFields(line.replaceFirst("(^|\\s)#.*", "").strip());
        if (fields.isEmpty()) {
            return;
        } else if (fields.size() != FIELDS || fields.contains("")) {
            throw usageError(lineLabel + " must have two locations and a round trip, such as: " + EXAMPLE
                    + ". Write one pair per line, not a matrix, and decimals as in 18.5");
        }
        boolean isHeader = isFirstLine && fields.getLast().chars().noneMatch(Character::isDigit);
        isFirstLine = false;
        if (!isHeader) {
            addRoundTrip(fields.subList(0, 2), fields.getLast(), lineLabel);
        }
    }

    /// Splits a line into fields. Removes the quotes and the empty trailing fields that spreadsheets add.
    private static List<String> splitFields(String line) {
        String separator =
                Stream.of("\t", ";", ",").filter(line::contains).findFirst().orElse(" ");
        // If spaces separate the fields, "18 ms" would count as two, so drop the unit.
        String plain = separator.equals(" ") ? line.replaceFirst("(\\d) +ms$", "$1") : line;
        // Matches only where an even number of quotes follows, which is outside a quoted field.
        String outsideQuotes = "(?=([^\"]*\"[^\"]*\")*[^\"]*$)";
        List<String> fields = new ArrayList<>(Stream.of(
                        plain.split(separator + (separator.isBlank() ? "+" : "") + outsideQuotes, -1))
                .map(field -> field.strip().replaceFirst("^\"(.*)\"$", "$1").strip())
                .toList());
        while (!fields.isEmpty() && fields.getLast().isEmpty()) {
            fields.removeLast();
        }
        return fields;
    }

    private void addRoundTrip(List<String> pair, String time, String lineLabel) throws CommandFailed {
        if (pair.stream().anyMatch(name -> name.length() > NAME_CHARS_MAX)) {
            throw usageError(lineLabel + " has a name of more than " + NAME_CHARS_MAX + " characters");
        }
        try {
            double parsed = Amounts.millis(time.matches("[0-9.,]+") ? time + "ms" : time);
            if (millisByPair.put(List.copyOf(pair), parsed) != null) {
                throw usageError(
                        lineLabel + " repeats the round trip from " + pair.getFirst() + " to " + pair.getLast());
            }
        } catch (IllegalArgumentException invalid) {
            throw usageError(lineLabel + ": " + invalid.getMessage());
        }
        pair.stream()
                .distinct()
                .filter(name -> !locations.contains(name))
                .toList()
                .forEach(locations::add);
    }

    private Network buildNetwork() throws CommandFailed {
        if (locations.size() < LOCATIONS_MIN || locations.size() > LOCATIONS_MAX) {
            String found = locations.isEmpty()
                    ? "no round trips"
                    : locations.size() + " locations ("
                            + String.join(
                                    ", ",
                                    locations.stream().limit(2L * LOCATIONS_MAX).toList()) + ")";
            throw usageError("it has " + found + "; the lab needs " + LOCATIONS_MIN + " to " + LOCATIONS_MAX
                    + " locations, and a line for each pair, such as: " + EXAMPLE);
        }
        List<List<Double>> matrix = new ArrayList<>();
        for (String from : locations) {
            List<Double> row = new ArrayList<>();
            for (String to : locations) {
                row.add(from.equals(to) ? 0 : meanRoundTrip(from, to));
            }
            matrix.add(row);
        }
        return new Network(String.valueOf(file.getFileName()), locations, matrix);
    }

    private double meanRoundTrip(String from, String to) throws CommandFailed {
        return Stream.of(List.of(from, to), List.of(to, from))
                .filter(millisByPair::containsKey)
                .mapToDouble(pair -> millisByPair.getOrDefault(pair, 0.0))
                .average()
                .orElseThrow(() -> usageError(
                        "it has no round trip between " + from + " and " + to + "; its locations are " + locations));
    }
}
