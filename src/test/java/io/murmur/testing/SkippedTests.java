package io.murmur.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Prints each skipped test with its reason at the end of a run, because Maven only counts them. For the summary of
/// `.ci/run`, it also writes these lines to the file that the property `murmur.skipped` names.
public final class SkippedTests implements TestExecutionListener {

    private final Set<String> lines = new ConcurrentSkipListSet<>();

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        String oneLine = reason.replace("Assumption failed: ", "").strip().replaceAll("\\s+", " ");
        lines.add("SKIPPED " + TestNames.of(test) + ": " + oneLine);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        lines.forEach(System.out::println);
        String file = System.getProperty("murmur.skipped");
        if (file != null) {
            try {
                Files.write(Path.of(file), lines);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
