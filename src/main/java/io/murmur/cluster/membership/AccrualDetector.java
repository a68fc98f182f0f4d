package io.murmur.cluster.membership;

/// Learns the intervals between the heartbeats on one link, and rates a silence (Hayashibara et al., "The Phi Accrual
/// Failure Detector"). It is deterministic and reads no clock. The implementation is Pekko's, which this package may
/// not import.
public interface AccrualDetector {

    void addInterval(long millis);

    /// Returns -log10 of the chance that a heartbeat still arrives after this silence. The result may be infinite.
    double phi(long silentMillis);
}
