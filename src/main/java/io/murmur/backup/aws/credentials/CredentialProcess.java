package io.murmur.backup.aws.credentials;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the program that a profile names in `credential_process`, and reads the credentials from its output.
///
/// The program shares the command's standard input and standard error, so that it can prompt the user and explain its
/// failures. Messages contain neither its arguments nor its output, because both can hold secrets.
final class CredentialProcess {

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int OUTPUT_BYTES_MAX = 1 << 20;

    /// Matches a quoted or escaped part of a word. The groups are the text in single quotes, the text in double quotes,
    /// and the character after a backslash.
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"((?:[^\"\\\\]|\\\\.)*+)\"|\\\\(.)");
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED.pattern() + "|[^\\s'\"\\\\])++");

    private final List<String> command;
    private final Map<String, String> environment;
    private final InstantSource clock;
    private final Duration timeout;

    CredentialProcess(List<String> command, Map<String, String> environment, InstantSource clock, Duration timeout) {
        this.command = List.copyOf(command);
        this.environment = environment;
        this.clock = clock;
        this.timeout = timeout;
    }

    /// Splits a command line into words as a shell does, but expands nothing. The container image has no shell.
    static List<String> split(String line) throws IOException {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        String rest = line.strip();
        while (!rest.isEmpty() && !rest.startsWith("#")) {
            if (!word.reset(rest).lookingAt()) {
                throw new IOException("the command has an unclosed quote");
            }
            words.add(QUOTED.matcher(word.group()).replaceAll(part -> Matcher.quoteReplacement(unquote(part))));
            rest = rest.substring(word.end()).stripLeading();
        }
        if (words.isEmpty()) {
            throw new IOException("the command is empty");
        }
        return words;
    }

    private static String unquote(MatchResult part) {
        if (part.group(2) != null) {
            return part.group(2).replaceAll("\\\\([\"\\\\])", "$1");
        }
        return part.group(1) == null ? part.group(3) : part.group(1);
    }

    Issued fetch() throws IOException {
        CredentialsJson json = CredentialsJson.parse(run());
        if (json == null || !json.text("Version").equals("1")) {
            throw new IOException("the output of " + command.getFirst() + " is not a JSON object with \"Version\": 1");
        }
        return json.toIssued("SessionToken", clock.instant());
    }

    private byte[] run() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // Unchanged variables keep their original bytes, which the current locale may be unable to represent.
        Map<String, String> variables = builder.environment();
        variables.entrySet().removeIf(variable -> !variable.getValue().equals(environment.get(variable.getKey())));
        environment.forEach(variables::putIfAbsent);
        Process process = builder.start();
        FutureTask<byte[]> output = new FutureTask<>(() -> {
            byte[] bytes = process.getInputStream().readNBytes(OUTPUT_BYTES_MAX);
            process.getInputStream().close();
            process.waitFor();
            return bytes;
        });
        Thread.ofPlatform().name("credential-process").daemon().start(output);
        try {
            byte[] bytes = output.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (process.exitValue() != 0) {
                throw new IOException(command.getFirst() + " has exited with " + process.exitValue());
            }
            return bytes;
        } catch (TimeoutException timedOut) {
            throw new IOException(command.getFirst() + " has not ended within " + timeout.toSeconds() + " s", timedOut);
        } catch (ExecutionException failed) {
            throw new IOException("the output of " + command.getFirst() + " cannot be read", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + command.getFirst());
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.toHandle().destroyForcibly();
            }
        }
    }
}
