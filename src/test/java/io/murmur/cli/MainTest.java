package io.murmur.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.node.RefusedStart;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.load.target.Ports;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Tests the output and exit codes of commands that start no node.
final class MainTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void helpListsCommandsAndExitCodes() {
        assertEquals(ExitCode.OK, run("--help"));
        for (String part : List.of("node", "dev", "backup", "Exit codes:", "a data directory was refused", "70")) {
            assertTrue(out.toString().contains(part), out::toString);
        }
    }

    @Test
    void printsVersion() {
        assertEquals(ExitCode.OK, run("--version"));
        assertEquals("murmur unpackaged", out.toString().trim());
    }

    @Test
    void versionIsAlsoACommand() {
        assertEquals(ExitCode.OK, run("version"));
        assertEquals("murmur unpackaged", out.toString().trim());
    }

    @ParameterizedTest
    @CsvSource({"100s, 100", "100, 100", "2m, 120", "2min, 120", "1h, 3600"})
    void recoverTakesItsWaitWithOrWithoutAUnit(String text, long seconds) {
        CommandLine.ParseResult parsed =
                new CommandLine(new RecoverCommand(Map.of())).parseArgs("--nodes", "a", "--wait", text);
        assertEquals(Duration.ofSeconds(seconds), parsed.matchedOptionValue("--wait", Duration.ZERO));
    }

    @Test
    void requiresCommand() {
        assertEquals(ExitCode.USAGE, run());
        assertTrue(err.toString().contains("Which command?"), err::toString);
    }

    @Test
    void suggestsSimilarCommand() {
        assertEquals(ExitCode.USAGE, run("nod"));
        assertTrue(err.toString().contains("node"), err::toString);
    }

    @Test
    void nodeRequiresConfiguration() {
        assertEquals(ExitCode.USAGE, run("node"));
        assertTrue(err.toString().contains("--config=FILE"), err::toString);
    }

    @Test
    void dataAndTemporaryExcludeEachOther() {
        assertEquals(ExitCode.USAGE, run("dev", "--data", "x", "--temporary"));
        assertEquals(ExitCode.USAGE, run("dev", "--node", "1", "--temporary"));
        assertEquals(ExitCode.USAGE, run("dev", "--temporary", "--nodes", "10"));
        assertEquals(ExitCode.USAGE, run("dev", "--temporary", "--base-port", "0"));
    }

    @ParameterizedTest
    @CsvSource({
        "--isolate 0, 2, it must be from 1 to 3",
        "--isolate 4, 2, it must be from 1 to 3",
        "--isolate 1 --heal, 2, give only one of --isolate",
        "--cut --heal, 2, give only one of --isolate",
        "--heal --temporary, 2, no other option but --base-port",
        "--isolate 1, 1, no playground answers",
        "--heal, 1, no playground answers"
    })
    void devExplainsWhyItCannotChangeFaults(String options, int exitCode, String message) throws Exception {
        assertEquals(exitCode, run(("dev --base-port " + Ports.freeDevBase() + " " + options).split(" ", -1)));
        assertTrue(err.toString().contains(message), err::toString);
    }

    @Test
    void backupRequiresSourceAndTarget(@TempDir Path folder) {
        assertEquals(ExitCode.USAGE, run("backup", "--data", folder.toString()));
        assertEquals(ExitCode.USAGE, run("backup", "--data", folder.toString(), "--to", "s3://bucket/copy"));
        assertEquals(ExitCode.USAGE, run("backup", "--data", folder.toString(), "--to", "b", "--key-file", "key"));
        assertEquals(ExitCode.USAGE, run("backup", "copy", folder.toString()));
        assertEquals(ExitCode.USAGE, run("backup", "copy", folder.toString(), "s3://bucket/copy"));
        assertEquals(ExitCode.USAGE, run("backup", "--verify", "a", "--to", "b"));
        assertTrue(err.toString().contains("Give one of the commands create, follow, list,"), err::toString);
    }

    @Test
    void backupRejectsSourceThatIsNotADataDirectory(@TempDir Path folder) {
        String target = folder.resolve("copy").toString();
        assertEquals(ExitCode.REFUSED, run("backup", "--data", folder.toString(), "--to", target));
        assertEquals(ExitCode.REFUSED, run("backup", "copy", folder.toString(), target));
        assertTrue(err.toString().contains("is not a data directory"), err::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --profile mars                  | it must be one of room, zones, europe, usa, atlantic
        --profile usa --latency 5ms     | give only one of
        --latency 20                    | "20" is not a time from 0ms to 500ms
        --jitter 1s                     | "1s" is not a time
        --reads 0.9                     | "0.9" is not a percentage
        --contention 101%               | "101%" is not a percentage
        --loss 11%                      | --loss must be from 0% to 10%
        --value-size 1MB                | "1MB" is not a size from 16 bytes to 256KiB
        --bandwidth 10MB                | "10MB" is not a rate from 1Mbit to 10Gbit
        --bandwidth 0.5Mbit             | "0.5Mbit" is not a rate
        --bandwidth 1Mbit/s --value-size 64KiB | need a --bandwidth of at least 17Mbit
        --wrong-clock 2s                | "2s" is not a time from 50ms to 450ms
        --wrong-clock 300               | "300" is not a time
        --client-cache --protocols paxos | --protocols must have raft
        --connections 0                 | --connections must be from 1 to 256
        --protocols raft,2pc            | --protocols has "2pc"; it takes active, passive
        --needs speed                   | it takes cache, durability, conditions, transactions
        --round-trips missing.csv       | missing.csv
        --report missing/report.html    | --report needs
        --report src                    | not a file that can be written
        --data missing                  | --data needs missing to be a directory
        """)
    void labRefusesBadOptionsBeforeItStartsNodes(String options, String sentence) {
        assertEquals(ExitCode.USAGE, run(("lab " + options).split(" ", -1)));
        assertTrue(err.toString().contains(sentence), err::toString);
    }

    @Test
    void labDoesNotOverwriteItsInput(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("trips"), "a b 1\nb c 1\na c 1")
                .toString();
        assertEquals(ExitCode.USAGE, run("lab", "--round-trips", file, "--report", file));
        assertTrue(err.toString().contains("would overwrite"), err::toString);
    }

    private int run(String... arguments) {
        Main main = new Main(
                (_, _) -> {
                    throw new RefusedStart("no node is started here");
                },
                Map.of());
        CommandLine line = main.commandLine(MainTest.class);
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        return line.execute(arguments);
    }
}
