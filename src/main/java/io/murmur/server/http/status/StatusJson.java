package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Converts the documents of this package to JSON and back.
public final class StatusJson {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .defaultPropertyInclusion(JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_NULL))
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private StatusJson() {}

    public static byte[] write(NodeStatus status) {
        return bytes(status);
    }

    public static byte[] write(Health health) {
        return bytes(health);
    }

    public static byte[] write(Overview overview) {
        return bytes(overview);
    }

    public static byte[] write(CommandsDocument commands) {
        return bytes(commands);
    }

    public static byte[] write(Liveness liveness) {
        return bytes(liveness);
    }

    public static byte[] write(Verification verification) {
        return bytes(verification);
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not the result of an audit; the message says why
    public static Verification readVerification(byte[] json) throws IOException {
        return read(json, Verification.class);
    }

    public static byte[] write(Explanation explanation) {
        return bytes(explanation);
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not an explanation; the message says why
    public static Explanation readExplanation(byte[] json) throws IOException {
        return read(json, Explanation.class);
    }

    public static byte[] write(OutageDocument cuts) {
        return bytes(cuts);
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not about outages; the message says why
    public static OutageDocument readCuts(byte[] json) throws IOException {
        return read(json, OutageDocument.class);
    }

    public static byte[] write(RecoveryDocument remains) {
        return bytes(remains);
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not about recovery; the message says why
    public static RecoveryDocument readRemains(byte[] json) throws IOException {
        return read(json, RecoveryDocument.class);
    }

    public static byte[] write(PlanDocument plan) {
        return bytes(plan);
    }

    /// Reads a plan.
    ///
    /// @throws IOException when the bytes are not such a document
    public static PlanDocument readPlan(byte[] json) throws IOException {
        return read(json, PlanDocument.class);
    }

    public static byte[] write(TransactionsDocument transactions) {
        return bytes(transactions);
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not about transactions; the message says why
    public static TransactionsDocument readTransactions(byte[] json) throws IOException {
        return read(json, TransactionsDocument.class);
    }

    private static <T> T read(byte[] json, Class<T> type) throws IOException {
        T document = MAPPER.readValue(json, type);
        if (document == null) {
            throw new IOException("the document is null");
        }
        return document;
    }

    private static byte[] bytes(Object document) {
        try {
            return MAPPER.writeValueAsBytes(document);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a status could not be written as JSON", impossible);
        }
    }

    /// Decodes the document of any version.
    ///
    /// @throws IOException when it is not the status of a node; the message says why
    public static NodeStatus read(byte[] json) throws IOException {
        return read(json, NodeStatus.class);
    }
}
