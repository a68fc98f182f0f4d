package io.murmur.storage.faults;

import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.NumberedEvent;
import io.murmur.storage.Opening;
import io.murmur.storage.failure.StorageFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/// The program that [DataDirectoryProcess] runs. It opens the given data directory and reads commands from its input,
/// one on each line. It replies to each command with one line. A failed write does not end the program, so that tests
/// can check what follows.
final class DataDirectoryProgram {

    private final DataDirectory dataDirectory;
    private final JournalStore journal;
    private final AtomicInteger fatal;
    private long written;

    private DataDirectoryProgram(DataDirectory dataDirectory, AtomicInteger fatal) {
        this.dataDirectory = dataDirectory;
        this.journal = new JournalStore(dataDirectory);
        this.fatal = fatal;
    }

    public static void main(String[] arguments) throws IOException {
        AtomicInteger fatal = new AtomicInteger();
        Opening opening = DataDirectory.open(
                Path.of(arguments[0]),
                DataDirectories.SMALL,
                false,
                new SplittableRandom(1),
                _ -> fatal.incrementAndGet());
        switch (opening) {
            case Opening.Refused(var reason, var sentence) -> System.out.println(reason + ": " + sentence);
            case Opening.Opened opened -> {
                System.out.println("open");
                new DataDirectoryProgram(opened.dataDirectory(), fatal).obey();
            }
        }
    }

    private void obey() throws IOException {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Scanner words = new Scanner(line);
            String answer = switch (words.next()) {
                case "write" -> write(words.nextInt(), words.nextInt());
                case "read" -> read(words.nextLong());
                case "fatal" -> "" + fatal.get();
                case "close" -> close();
                default -> "what?";
            };
            System.out.println(answer);
        }
    }

    /// Writes `count` events at once. Returns how many were acknowledged, and why the others were not.
    private String write(int count, int padding) {
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            written++;
            JournalStore.Append append = journal.append("a");
            append.add(written, new NumberedEvent("a", written, padding));
            answers.add(append.submit());
        }
        int acknowledged = 0;
        String reason = "";
        for (CompletableFuture<Void> answer : answers) {
            try {
                answer.join();
                acknowledged++;
            } catch (CompletionException failed) {
                reason = " " + failed.getMessage();
            }
        }
        return acknowledged + reason;
    }

    private String read(long number) {
        try {
            byte[] row = dataDirectory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
            return row == null ? "nothing" : new String(row, StandardCharsets.UTF_8).strip();
        } catch (StorageFailure failed) {
            return "failure: " + failed.getMessage();
        }
    }

    private String close() {
        try {
            dataDirectory.close();
            return "closed";
        } catch (IOException failed) {
            return "failure: " + failed.getMessage();
        }
    }
}
