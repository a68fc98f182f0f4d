package io.murmur.cli.command;

import io.murmur.config.BadSettings;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/// Reports the exception of a failed command and chooses the exit code. Expected errors get a short message, and all
/// others get a stack trace.
public final class ErrorMessages implements IExecutionExceptionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorMessages.class);

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parseResult) {
        PrintWriter err = command.getErr();
        return switch (failure) {
            case CommandFailed failed -> {
                err.println("murmur: " + failed.getMessage());
                yield failed.exitCode();
            }
            case BadSettings badSettings -> {
                printProblems(badSettings.problems(), err);
                yield ExitCode.USAGE;
            }
            case IOException cause -> {
                err.println("murmur: " + FileErrors.describe(cause));
                yield ExitCode.FAILURE;
            }
            default -> {
                err.println("murmur: unexpected error; please report it with the following details");
                err.flush();
                LOG.error("{} failed", command.getCommandName(), failure);
                yield ExitCode.FAILURE;
            }
        };
    }

    private static void printProblems(List<String> problems, PrintWriter err) {
        if (problems.size() == 1) {
            err.println("murmur: bad configuration: " + problems.getFirst());
            return;
        }
        err.println("murmur: bad configuration, " + problems.size() + " problems:");
        problems.forEach(problem -> err.println("  " + problem));
    }
}
