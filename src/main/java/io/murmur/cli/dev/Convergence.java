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

    /// Repeats `murmur verify` at a node without TLS and without a password, until it succeeds.
    static void await(DevNode node) throws IOException, InterruptedException {
        await(Map.of(), "--address=" + DevNode.HOST + ":" + node.ports().http());
    }

    /// Does the same, but takes the certificates and the password from the node's configuration.
    static void awaitWithLogin(DevNode node, Map<String, String> environment) throws IOException, InterruptedException {
        await(environment, "--config=" + node.config());
    }

    private static void await(Map<String, String> environment, String option) throws IOException, InterruptedException {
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
                    .execute(option);
            return exitCode == ExitCode.OK ? null : "murmur verify reports:\n" + output;
        });
    }
}
