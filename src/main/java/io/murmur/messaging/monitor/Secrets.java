package io.murmur.messaging.monitor;

import io.murmur.resp.Request;
import java.util.BitSet;

/// Finds the arguments of a request that `MONITOR` must not show: user names, passwords, operation ids, and the tokens
/// of sessions and contexts. The request may be invalid, because a mistyped command still contains its password.
public final class Secrets {

    private Secrets() {}

    /// Returns the index of the command that `KV.ONCE`, `KV.FENCE` and `KV.DELAYS` wrap, or 0 for any other request.
    /// The result is at least the size of the request if a wrapper has no command.
    public static int indexOfInnerCommand(Request request) {
        int index = 0;
        while (wrapperLength(request, index) > 0) {
            index += wrapperLength(request, index);
        }
        return index;
    }

    /// Returns the number of arguments of the wrapper at `index`, including its name, or 0 if there is none.
    private static int wrapperLength(Request request, int index) {
        if (has(request, index, "KV.ONCE")) {
            return has(request, index + 2, "SEQ") ? 4 : 2;
        } else if (has(request, index, "KV.FENCE")) {
            return 2;
        }
        return has(request, index, "KV.DELAYS") ? 1 : 0;
    }

    /// Returns the indexes of the secret arguments.
    static BitSet find(Request request) {
        BitSet secrets = new BitSet();
        int name = indexOfInnerCommand(request);
        for (int wrapper = 0; wrapper < name; wrapper += wrapperLength(request, wrapper)) {
            // With an operation id, a client can fetch the reply that another client has got.
            secrets.set(wrapper + 1, has(request, wrapper, "KV.ONCE"));
        }
        if (has(request, name, "AUTH")) {
            secrets.set(name + 1, request.size());
        } else if (has(request, name, "HELLO")) {
            findInHello(request, name, secrets);
        } else if (has(request, name, "KV.SESSION")) {
            for (int i = name + 2; i < request.size(); i++) {
                secrets.set(i, !request.is(i, "LOCAL") && !request.is(i, "SYNC"));
            }
        } else if (has(request, name, "KV.SET") || has(request, name, "KV.DEL")) {
            for (int i = name + (request.is(name, "KV.SET") ? 3 : 2); i < request.size(); i++) {
                secrets.set(i + 1, request.is(i, "ID") || request.is(i, "CONTEXT"));
            }
        }
        return secrets;
    }

    /// Marks all arguments of `HELLO` except the version, the names of its options, and the name of the client.
    private static void findInHello(Request request, int name, BitSet secrets) {
        secrets.set(name + 1, request.size());
        int index = name + 1;
        if (index < request.size() && request.bytesAt(index).length == 1) {
            secrets.clear(index++);
        }
        while (has(request, index, "AUTH") || has(request, index, "SETNAME")) {
            boolean isLogin = request.is(index, "AUTH");
            secrets.clear(index, index + (isLogin ? 1 : 2));
            index += isLogin ? 3 : 2;
        }
    }

    private static boolean has(Request request, int index, String word) {
        return index < request.size() && request.is(index, word);
    }
}
