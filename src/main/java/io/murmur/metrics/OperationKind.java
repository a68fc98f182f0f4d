package io.murmur.metrics;

import io.murmur.leaderless.operation.message.ClientOperation;

/// The kinds of client operations, which are the values of the metric label `kind`.
public enum OperationKind {
    GET("get", false),
    PUT("put", true),
    DELETE("delete", true),
    LIST("list", false),
    COUNT("count", false);

    private final String label;
    private final boolean write;

    OperationKind(String label, boolean write) {
        this.label = label;
        this.write = write;
    }

    public static OperationKind of(ClientOperation operation) {
        return switch (operation) {
            case ClientOperation.Get _, ClientOperation.Query _ -> GET;
            case ClientOperation.Put put -> put.mutation().isRemoval() ? DELETE : PUT;
            case ClientOperation.Execute _ -> PUT;
            case ClientOperation.InSession(var inner, _) -> of(inner);
            case ClientOperation.List _ -> LIST;
            case ClientOperation.Count _, ClientOperation.Confirm _ -> COUNT;
        };
    }

    public String label() {
        return label;
    }

    public boolean isWrite() {
        return write;
    }
}
