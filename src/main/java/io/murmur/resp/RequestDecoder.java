package io.murmur.resp;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decodes RESP requests from a stream of bytes that arrives in chunks of any size. Each client connection has its
/// own decoder. Not thread-safe.
///
/// A request is either an array of bulk strings or an inline command (a line of words). For an array, the decoder
/// reads the number of arguments. For each argument it then reads the length, the bytes and the line end. Before the
/// bytes of a large argument, it pauses until the caller accepts or refuses the argument.
///
/// A request that exceeds the [RequestLimits] is skipped to its end and reported as [Decoded.Skipped]. After the
/// decoder has returned [Decoded.ProtocolError], it cannot decode further requests.
///
/// The limits bound the decoder's memory. The buffer for an argument grows as its bytes arrive, and is at most twice
/// as large as the part that has arrived. Only a large argument gets its whole buffer at once, after the caller has
/// accepted it.
public final class RequestDecoder {

    private static final int CR = '\r';
    private static final int LF = '\n';
    /// The maximum length of a header line, which consists of `*` or `$`, a sign and the digits of a number. A longer
    /// line is not valid RESP.
    private static final int HEADER_BYTES_MAX = 16;
    /// The initial capacity of the array of arguments. The array grows only as arguments arrive, because a client can
    /// declare a huge count at no cost to itself.
    private static final int INITIAL_ARGUMENTS = 64;

    /// The length above which an argument is large. For each large argument, [#next] returns [Decoded.Announced] and
    /// waits for a call of [#accept] or [#refuse].
    public static final int LARGE_BYTES = 1 << 20;

    /// The most digits of a length that [#readWholeArguments] handles. Such an argument is never large.
    private static final int SHORT_LENGTH_DIGITS = 4;

    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[][] NO_ARGUMENTS = new byte[0][];

    /// What the decoder reads next. For `*1\r\n$4\r\nPING\r\n`, `COUNT` reads `1`, `LENGTH` reads `$4`, `BYTES`
    /// reads `PING`, and `BYTES_END` reads the line end. `LINE` reads an inline command. `ANNOUNCED` waits for the
    /// caller's decision about a large argument, and `BROKEN` follows a protocol error.
    private enum State {
        BETWEEN_REQUESTS,
        LINE,
        COUNT,
        LENGTH,
        ANNOUNCED,
        BYTES,
        BYTES_END,
        BROKEN
    }

    private final RequestLimits limits;
    private final BooleanSupplier isUnauthenticated;
    private State state = State.BETWEEN_REQUESTS;
    private byte[] line = new byte[64];
    private int lineLength;
    private boolean lineIsTooLong;
    private byte[][] arguments = NO_ARGUMENTS;
    private int argumentCount;
    private int completeArguments;
    private byte[] argument = NO_BYTES;
    private long argumentLength;
    private long argumentBytesRead;
    private long requestBytes;
    private boolean isSkipping;
    private Reply.Failure pendingError = new Reply.Failure("", "");

    /// Creates a decoder for a client that does not have to log in.
    public RequestDecoder(RequestLimits limits) {
        this(limits, () -> false);
    }

    /// @param isUnauthenticated tells whether the client has yet to log in, in which case stricter limits apply
    public RequestDecoder(RequestLimits limits, BooleanSupplier isUnauthenticated) {
        this.limits = limits;
        this.isUnauthenticated = isUnauthenticated;
    }

    /// Reads from `chunk` until a request is complete or the chunk is consumed. The caller repeats the call until it
    /// returns [Decoded.Incomplete].
    public Decoded next(ByteBuffer chunk) {
        while (true) {
            Decoded decoded = step(chunk);
            if (decoded != null) {
                return decoded;
            }
        }
    }

    /// Returns the number of bytes that the decoder holds for an incomplete request.
    public long heldBytes() {
        return lineLength
                // `requestBytes` already includes the bytes of the current argument that have arrived, so only the
                // unfilled part of its buffer is added.
                + (isSkipping
                        ? 0
                        : Request.weightOf(requestBytes, completeArguments) + argument.length - argumentBytesRead);
    }

    /// Performs one step of the state machine. Returns null if the step has no result for the caller.
    private @Nullable Decoded step(ByteBuffer chunk) {
        if (state != State.BROKEN && !chunk.hasRemaining()) {
            return Decoded.Incomplete.INSTANCE;
        }
        return switch (state) {
            case BETWEEN_REQUESTS -> startRequest(chunk);
            case LINE ->
                readLine(chunk, limits.inlineBytesMax()) ? parseInline() : lineNotComplete("too big inline request");
            case COUNT ->
                readLine(chunk, HEADER_BYTES_MAX) ? count(chunk) : lineNotComplete("invalid multibulk length");
            case LENGTH -> readLine(chunk, HEADER_BYTES_MAX) ? length() : lineNotComplete("invalid bulk length");
            case ANNOUNCED -> Decoded.Incomplete.INSTANCE;
            case BYTES -> bytes(chunk);
            case BYTES_END ->
                readLine(chunk, 1) ? finishArgument() : lineNotComplete("expected the end of a bulk string");
            case BROKEN -> new Decoded.ProtocolError(pendingError.message());
        };
    }

    private @Nullable Decoded startRequest(ByteBuffer chunk) {
        lineLength = 0;
        requestBytes = 0;
        isSkipping = false;
        if (chunk.get(chunk.position()) == '*') {
            chunk.get();
            state = State.COUNT;
            int position = chunk.position();
            // A shortcut for the usual count of one digit.
            if (chunk.remaining() >= 3 && isDigit(chunk.get(position)) && isLineEnd(chunk, position + 1)) {
                line[lineLength++] = chunk.get(position);
                return count(chunk.position(position + 3));
            }
        } else {
            state = State.LINE;
        }
        return null;
    }

    /// Reads a line, and returns whether it is complete. A line ends with LF. A CR before the LF is removed.
    private boolean readLine(ByteBuffer chunk, int lengthMax) {
        while (chunk.hasRemaining()) {
            byte next = chunk.get();
            if (next == LF) {
                lineLength -= lineLength > 0 && line[lineLength - 1] == CR ? 1 : 0;
                return true;
            }
            // Allow one extra byte, because the last byte may be the CR of the line end.
            if (lineLength > lengthMax) {
                lineIsTooLong = true;
                return false;
            }
            if (lineLength == line.length) {
                line = Arrays.copyOf(line, Math.min(lengthMax + 1, line.length * 2));
            }
            line[lineLength++] = next;
        }
        return false;
    }

    private Decoded lineNotComplete(String tooLongMessage) {
        return lineIsTooLong ? protocolError(tooLongMessage) : Decoded.Incomplete.INSTANCE;
    }

    private @Nullable Decoded parseInline() {
        byte[][] words = InlineRequest.split(line, lineLength);
        if (words == null) {
            return protocolError("unbalanced quotes in request");
        } else if (isHttpWithOtherMethod(words)) {
            return protocolError("this port does not serve HTTP");
        }
        state = State.BETWEEN_REQUESTS;
        int length = lineLength;
        lineLength = 0;
        return words.length == 0 ? null : new Decoded.Complete(new Request(words, length));
    }

    /// Returns whether a line starts an HTTP request with a method other than `GET` or `POST`.
    ///
    /// A web page can choose the method of its request, and `SET /key HTTP/1.1` would be a valid command. The first
    /// line of a `GET` or `POST` request is not a valid command, and the server closes those connections later, as
    /// Redis does.
    private static boolean isHttpWithOtherMethod(byte[][] words) {
        return words.length == 3
                && NameTable.matches(words[2], "HTTP/1.1")
                && words[1].length > 0
                && words[1][0] == '/'
                && !NameTable.matches(words[0], "GET")
                && !NameTable.matches(words[0], "POST");
    }

    private @Nullable Decoded count(ByteBuffer chunk) {
        long count = parseNumber(0);
        if (count < -1 || count > RequestLimits.PROTOCOL_ARGUMENTS_MAX) {
            return protocolError("invalid multibulk length");
        }
        if (count > RequestLimits.UNAUTHENTICATED_ARGUMENTS_MAX && isUnauthenticated.getAsBoolean()) {
            return protocolError("unauthenticated multibulk length");
        }
        lineLength = 0;
        // An empty array or a null array (-1) is ignored, as in Redis.
        if (count <= 0) {
            state = State.BETWEEN_REQUESTS;
            return null;
        }
        argumentCount = (int) count;
        completeArguments = 0;
        if (count > limits.argumentsMax()) {
            startSkipping(error("a request of " + count + " arguments is too large, at most " + limits.argumentsMax()
                    + " are allowed: send it in parts"));
        }
        arguments = isSkipping ? NO_ARGUMENTS : new byte[Math.min(argumentCount, INITIAL_ARGUMENTS)][];
        state = State.LENGTH;
        return isSkipping ? null : readWholeArguments(chunk);
    }

    /// Reads arguments for as long as each is short, well-formed, within all limits and completely in `chunk`. This is
    /// only a shortcut for the usual case. The state machine continues with the first argument that is different.
    private @Nullable Decoded readWholeArguments(ByteBuffer chunk) {
        int end = chunk.limit();
        while (chunk.hasRemaining() && chunk.get(chunk.position()) == '$') {
            int firstDigit = chunk.position() + 1;
            int position = firstDigit;
            int length = 0;
            for (; position < Math.min(end, firstDigit + SHORT_LENGTH_DIGITS); position++) {
                int digit = chunk.get(position) - '0';
                if (digit < 0 || digit > 9) {
                    break;
                }
                length = 10 * length + digit;
            }
            int start = position + 2;
            if (position == firstDigit
                    || end - start < length + 2
                    || !isLineEnd(chunk, position)
                    || !isLineEnd(chunk, start + length)
                    || length > Math.min(limits.argumentBytesMax(), RequestLimits.UNAUTHENTICATED_ARGUMENT_BYTES_MAX)
                    || requestBytes + length > limits.requestBytesMax()) {
                return null;
            }
            argument = new byte[length];
            chunk.get(start, argument).position(start + length + 2);
            requestBytes += length;
            Decoded decoded = finishArgument();
            if (decoded != null) {
                return decoded;
            }
        }
        return null;
    }

    private static boolean isDigit(byte letter) {
        return letter >= '0' && letter <= '9';
    }

    private static boolean isLineEnd(ByteBuffer chunk, int position) {
        return chunk.get(position) == CR && chunk.get(position + 1) == LF;
    }

    private @Nullable Decoded length() {
        if (lineLength == 0 || line[0] != '$') {
            return protocolError("expected '$', got '" + (lineLength == 0 ? ' ' : printable(line[0])) + "'");
        }
        argumentLength = parseNumber(1);
        lineLength = 0;
        if (argumentLength < 0 || argumentLength > RequestLimits.PROTOCOL_ARGUMENT_BYTES_MAX) {
            return protocolError("invalid bulk length");
        }
        if (argumentLength > RequestLimits.UNAUTHENTICATED_ARGUMENT_BYTES_MAX && isUnauthenticated.getAsBoolean()) {
            return protocolError("unauthenticated bulk length");
        }
        if (argumentLength > limits.argumentBytesMax()) {
            startSkipping(tooLarge(argumentLength, limits.argumentBytesMax()));
        } else if (requestBytes + argumentLength > limits.requestBytesMax()) {
            startSkipping(error(
                    "a request of more than " + limits.requestBytesMax() + " bytes is too large: send it in parts"));
        }
        if (argumentLength > LARGE_BYTES && !isSkipping) {
            state = State.ANNOUNCED;
            return new Decoded.Announced((int) argumentLength);
        }
        state = argumentLength == 0 ? State.BYTES_END : State.BYTES;
        return null;
    }

    /// Accepts the announced argument. The caller has made sure that memory is available, so the whole buffer is
    /// allocated at once.
    public void accept() {
        argument = new byte[(int) argumentLength];
        state = State.BYTES;
    }

    /// Rejects the request that has the announced argument. The decoder skips the rest of the request, and then
    /// returns [Decoded.Skipped] with the error `failure`.
    public void refuse(Reply.Failure failure) {
        startSkipping(failure);
        argument = NO_BYTES;
        // The caller may also refuse a request whose argument it has already accepted. The state then stays as it is.
        state = state == State.ANNOUNCED ? State.BYTES : state;
    }

    private @Nullable Decoded bytes(ByteBuffer chunk) {
        int chunkBytes = (int) Math.min(chunk.remaining(), argumentLength - argumentBytesRead);
        if (isSkipping) {
            chunk.position(chunk.position() + chunkBytes);
        } else {
            ensureCapacity((int) argumentBytesRead + chunkBytes);
            chunk.get(argument, (int) argumentBytesRead, chunkBytes);
            requestBytes += chunkBytes;
        }
        argumentBytesRead += chunkBytes;
        if (argumentBytesRead < argumentLength) {
            return Decoded.Incomplete.INSTANCE;
        }
        state = State.BYTES_END;
        return null;
    }

    private void ensureCapacity(int needed) {
        if (needed > argument.length) {
            argument = Arrays.copyOf(argument, (int) Math.min(argumentLength, Math.max(needed, 2L * argument.length)));
        }
    }

    private @Nullable Decoded finishArgument() {
        if (lineLength != 0) {
            return protocolError("expected the end of a bulk string");
        }
        if (!isSkipping) {
            if (completeArguments == arguments.length) {
                arguments = Arrays.copyOf(arguments, Math.min(argumentCount, arguments.length * 2));
            }
            arguments[completeArguments] = argument;
        }
        argument = NO_BYTES;
        argumentBytesRead = 0;
        completeArguments++;
        state = State.LENGTH;
        return completeArguments == argumentCount ? finishRequest() : null;
    }

    private Decoded finishRequest() {
        state = State.BETWEEN_REQUESTS;
        Decoded decoded = isSkipping
                ? new Decoded.Skipped(pendingError)
                : new Decoded.Complete(new Request(arguments, requestBytes));
        clearRequest();
        return decoded;
    }

    /// Switches to skipping: the rest of the current request is read, but not stored.
    private void startSkipping(Reply.Failure failure) {
        if (!isSkipping) {
            isSkipping = true;
            pendingError = failure;
            arguments = NO_ARGUMENTS;
        }
    }

    /// Returns the error for an argument that exceeds the maximum length.
    public static Reply.Failure tooLarge(long bytes, int bytesMax) {
        return error("an argument of " + bytes + " bytes is too large, at most " + bytesMax + " are allowed");
    }

    private static Reply.Failure error(String message) {
        return new Reply.Failure("ERR", message);
    }

    /// Releases the memory of an incomplete request. Called when no more bytes will arrive.
    public void end() {
        var _ = protocolError("the connection is closed");
    }

    private Decoded protocolError(String reason) {
        state = State.BROKEN;
        pendingError = error(reason);
        line = NO_BYTES;
        lineLength = 0;
        clearRequest();
        return new Decoded.ProtocolError(reason);
    }

    private void clearRequest() {
        arguments = NO_ARGUMENTS;
        argument = NO_BYTES;
        argumentBytesRead = 0;
        requestBytes = 0;
        completeArguments = 0;
    }

    /// Parses the line from `start` on as a decimal number. Returns [Long#MIN_VALUE] if it is not a number.
    private long parseNumber(int start) {
        boolean hasSign = start < lineLength && (line[start] == '-' || line[start] == '+');
        int firstDigit = hasSign ? start + 1 : start;
        if (firstDigit == lineLength || lineLength > HEADER_BYTES_MAX) {
            return Long.MIN_VALUE;
        }
        long number = 0;
        for (int i = firstDigit; i < lineLength; i++) {
            if (line[i] < '0' || line[i] > '9') {
                return Long.MIN_VALUE;
            }
            number = number * 10 + line[i] - '0';
        }
        return hasSign && line[start] == '-' ? -number : number;
    }

    private static char printable(byte letter) {
        return letter > ' ' && letter < 127 ? (char) letter : '?';
    }
}
