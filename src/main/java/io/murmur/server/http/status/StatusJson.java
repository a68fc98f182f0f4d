package io.murmur.server.http.status;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Converts the documents of this package to and from JSON. The read methods accept the documents of every release.
public final class StatusJson {

    private static final JsonMapper MAPPER = JsonFormat.builder()
            // A newer release may send fields that this release does not know.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private StatusJson() {}

    public static byte[] write(NodeStatus status) {
        return toJson(status);
    }

    public static byte[] write(Health health) {
        return toJson(health);
    }

    public static byte[] write(Overview overview) {
        return toJson(overview);
    }

    public static byte[] write(KeysDocument keys) {
        return toJson(keys);
    }

    public static byte[] write(CommandsDocument commands) {
        return toJson(commands);
    }

    public static byte[] write(Liveness liveness) {
        return toJson(liveness);
    }

    public static byte[] write(Verification verification) {
        return toJson(verification);
    }

    /// Parses a [Verification].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static Verification readVerification(byte[] json) throws IOException {
        return read(json, Verification.class);
    }

    public static byte[] write(Explanation explanation) {
        return toJson(explanation);
    }

    /// Parses an [Explanation].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static Explanation readExplanation(byte[] json) throws IOException {
        return read(json, Explanation.class);
    }

    public static byte[] write(OutageDocument outages) {
        return toJson(outages);
    }

    /// Parses an [OutageDocument].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static OutageDocument readOutages(byte[] json) throws IOException {
        return read(json, OutageDocument.class);
    }

    public static byte[] write(RecoveryDocument recovery) {
        return toJson(recovery);
    }

    /// Parses a [RecoveryDocument].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static RecoveryDocument readRecovery(byte[] json) throws IOException {
        return read(json, RecoveryDocument.class);
    }

    public static byte[] write(RebuildDocument rebuild) {
        return toJson(rebuild);
    }

    /// Parses a [RebuildDocument].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static RebuildDocument readRebuild(byte[] json) throws IOException {
        return read(json, RebuildDocument.class);
    }

    public static byte[] write(PlanDocument plan) {
        return toJson(plan);
    }

    /// Parses a [PlanDocument].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static PlanDocument readPlan(byte[] json) throws IOException {
        return read(json, PlanDocument.class);
    }

    public static byte[] write(TransactionsDocument transactions) {
        return toJson(transactions);
    }

    /// Parses a [TransactionsDocument].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static TransactionsDocument readTransactions(byte[] json) throws IOException {
        return read(json, TransactionsDocument.class);
    }

    public static byte[] write(RegionsDocument regions) {
        return toJson(regions);
    }

    public static byte[] write(RegionFacts facts) {
        return toJson(facts);
    }

    /// Parses [RegionFacts].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static RegionFacts readRegionFacts(byte[] json) throws IOException {
        return read(json, RegionFacts.class);
    }

    private static <T> T read(byte[] json, Class<T> type) throws IOException {
        T document;
        try {
            document = MAPPER.readValue(json, type);
        } catch (JacksonException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
        // Jackson returns null for the JSON text `null`.
        if (document == null) {
            throw new IOException("the document is null");
        }
        return document;
    }

    private static byte[] toJson(Object document) {
        return MAPPER.writeValueAsBytes(document);
    }

    /// Parses a [NodeStatus].
    ///
    /// @throws IOException if the JSON is not such a document; the message says why
    public static NodeStatus read(byte[] json) throws IOException {
        return read(json, NodeStatus.class);
    }
}
