package io.murmur.load.bench;

/// The result of one run of a load that sends a fixed number of operations in pipelines. The latencies are those of
/// whole pipelines.
///
/// @param error why the run has no result; empty if it has one
public record PipelineRun(
        long operations, double perSecond, double p50Millis, double p99Millis, double maxMillis, String error) {

    static PipelineRun failed(String error) {
        return new PipelineRun(0, 0, 0, 0, 0, error);
    }

    /// Converts this run to a measurement. A failed run counts as one rejected request, because a run stops at the
    /// first error reply.
    Measurement measured(Meter meter) {
        long failures = error.isEmpty() ? 0 : 1;
        return new Measurement(
                perSecond,
                p50Millis,
                p99Millis,
                Double.NaN,
                maxMillis,
                operations,
                failures,
                (long) (operations * 1e9 / Math.max(1, perSecond)),
                meter.serverMicros(),
                meter.ownMicros(),
                meter.machineMicros(),
                operations,
                failures,
                meter.memoryMib(),
                meter.effort(),
                meter.busiestThread());
    }
}
