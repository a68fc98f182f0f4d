package io.murmur.transport.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A file of certificates or keys, in PEM or DER format. PEM consists of Base64 blocks between labeled lines, and
/// text outside the blocks is ignored. DER is the binary content of one such block.
///
/// Two instances are equal if their paths and contents are equal. This is how changes are detected.
///
/// @param text the content, decoded as ISO 8859-1 so that each byte is one character
record PemFile(Path path, String text) {

    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    /// Matches a header inside a block (RFC 1421). Base64 lines never match, because they have no colon.
    private static final Pattern HEADER = Pattern.compile("(?m)^[ \\t]*([A-Za-z0-9-]+):(.*)$");

    /// A PEM block: its label, and the text between its `BEGIN` and `END` lines.
    record Block(PemFile file, String label, String body) {

        /// Returns the value of a header, or null if the block lacks it.
        @Nullable
        String header(String name) {
            return HEADER.matcher(body)
                    .results()
                    .filter(header -> header.group(1).equals(name))
                    .map(header -> header.group(2).strip())
                    .findFirst()
                    .orElse(null);
        }

        byte[] content() throws IOException {
            try {
                return Base64.getMimeDecoder()
                        .decode(HEADER.matcher(body).replaceAll("").strip());
            } catch (IllegalArgumentException damaged) {
                throw new IOException(file.path + " is damaged: " + damaged.getMessage(), damaged);
            }
        }
    }

    /// Reads a file.
    ///
    /// @throws IOException if it cannot be read, with a message for the operator
    static PemFile read(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            throw new IOException(path + " is a directory; name a file in it");
        }
        try (InputStream in = Files.newInputStream(path)) {
            // Read one byte more than the limit, to detect a file that is too long.
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException(path + " is longer than 1 MiB, so it is not a certificate or key file");
            }
            return new PemFile(path, new String(bytes, StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException missing) {
            throw new IOException(path + " does not exist", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(
                    path + ": permission denied for user " + System.getProperty("user.name")
                            + "; let this user read it (chown)",
                    denied);
        }
    }

    /// Returns the blocks whose label ends with `label`, in file order.
    List<Block> blocks(String label) {
        // PEM is ASCII, but some editors save it as UTF-16, which adds a zero byte to each character.
        Matcher matcher = BLOCK.matcher(text.replace("\0", ""));
        return matcher.results()
                .filter(block -> block.group(1).endsWith(label))
                .map(this::block)
                .collect(Collectors.toList());
    }

    private Block block(MatchResult match) {
        return new Block(this, match.group(1), match.group(2));
    }

    /// Returns the content if the whole file is one DER sequence, and null otherwise.
    byte @Nullable [] der() {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        try {
            List<DerElement> elements = DerElement.parseAll(bytes);
            return elements.size() == 1 && elements.getFirst().tag() == DerElement.SEQUENCE ? bytes : null;
        } catch (IOException notDer) {
            return null;
        }
    }

    /// Returns only the path, because the text may be a private key.
    @Override
    public String toString() {
        return path.toString();
    }
}
