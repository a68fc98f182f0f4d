package io.murmur.cli.dev;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.probe.Waits;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import picocli.CommandLine;

/// Waits until the replicas of a local cluster agree.
final class Convergence {

    private Convergence() {}

    /// Repeats `murmur verify --quick` at a node without TLS and without a password, until it succeeds. Reading the
    /// rows would take a round trip between the regions for each partition.
    static void await(DevNode node) throws IOException, InterruptedException {
        await(
                Map.of(),
                "--quick",
                "--address=" + DevNode.HOST + ":" + node.ports().http());
    }

    /// Also checks the rows, and takes the certificates and the password from the node's configuration.
    static void awaitWithLogin(DevNode node, Map<String, String> environment) throws IOException, InterruptedException {
        await(environment, "--config=" + node.config());
    }

    private static void await(Map<String, String> environment, String... options)
            throws IOException, InterruptedException {
        Waits.until(() -> {
            StringWriter output = new StringWriter();
            int exitCode = new CommandLine(new VerifyCommand(environment))
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .setExecutionExceptionHandler((failure, command, arguments) -> {
                        if (failure instanceof InterruptedException) {
                            Thread.currentThread().interrupt();
                            return ExitCode.FAILURE;
                        }
                        return new ErrorMessages().handleExecutionException(failure, command, arguments);
                    })
                    .execute(options);
            return exitCode == ExitCode.OK ? null : "murmur verify reports:\n" + output;
        });
    }
}
