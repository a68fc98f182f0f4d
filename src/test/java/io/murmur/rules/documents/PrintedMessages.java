package io.murmur.rules.documents;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import io.murmur.rules.tree.SourceTree;
import io.murmur.rules.tree.SourceTrees;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the messages in the program's sources. Parts of a message that are known only at run time are replaced by
/// [#GAP].
final class PrintedMessages extends TreeScanner<@Nullable Void, @Nullable Void> {

    static final String GAP = "…";

    private static final Set<String> LOGGED = Set.of("LOG.warn", "LOG.error");
    private static final Set<String> ERRORS = Set.of("CommandFailed", "StartRefused", "Verdict.Refused");
    /// The minimum length of the fixed text of a message. Shorter text is only a wrapper around another message.
    private static final int FIXED_MIN = 12;

    /// The package in which `murmur status` collects its warnings, in a variable named `found`.
    private static final String STATUS = "io.murmur.cli.status";

    private final List<String> all = new ArrayList<>();
    private final List<String> forOperators = new ArrayList<>();
    private boolean isOfStatus;

    PrintedMessages(List<SourceTree> sources) {
        for (SourceTree source : sources) {
            if (source.path().startsWith(SourceTrees.SERVER)) {
                isOfStatus = source.packageName().equals(STATUS);
                scan(source.unit(), null);
            }
        }
    }

    /// Returns whether a message of the program contains this text.
    boolean has(String fixed) {
        return all.stream().anyMatch(message -> message.contains(fixed));
    }

    /// Returns whether the program has a string that equals this text, as it does for each column header of a
    /// table.
    boolean hasAlone(String text) {
        return all.contains(text);
    }

    /// Returns the messages for operators: logged warnings and errors, reasons why a node refuses to start, and
    /// errors of commands.
    List<String> forOperators() {
        return List.copyOf(forOperators);
    }

    /// Returns the parts of a message that never vary.
    static List<String> fixedParts(String message) {
        return Arrays.stream(message.split(GAP, -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void nothing) {
        String method = call.getMethodSelect().toString();
        boolean refuses = method.equals("refuse") && call.toString().startsWith("refuse(Opening.Reason");
        if (refuses) {
            call.getArguments().forEach(this::isForOperators);
        } else if (LOGGED.contains(method) || (isOfStatus && method.equals("found.add"))) {
            isForOperators(call.getArguments().getFirst());
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void nothing) {
        if (ERRORS.contains(creation.getIdentifier().toString())) {
            creation.getArguments().forEach(this::isForOperators);
        }
        return super.visitNewClass(creation, null);
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree sum, @Nullable Void nothing) {
        all.add(textOf(sum));
        return super.visitBinary(sum, null);
    }

    @Override
    public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void nothing) {
        all.add(textOf(literal));
        return null;
    }

    private void isForOperators(ExpressionTree argument) {
        String text = textOf(argument);
        if (fixedParts(text).stream().anyMatch(part -> part.length() >= FIXED_MIN)) {
            forOperators.add(text);
        }
    }

    private static String textOf(ExpressionTree expression) {
        StringBuilder text = new StringBuilder();
        write(expression, text::append);
        return text.toString().replace("{}", GAP);
    }

    private static void write(ExpressionTree expression, Consumer<String> sink) {
        switch (expression) {
            case LiteralTree literal when literal.getValue() instanceof String string -> sink.accept(string);
            case ParenthesizedTree inner -> write(inner.getExpression(), sink);
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS -> {
                write(sum.getLeftOperand(), sink);
                write(sum.getRightOperand(), sink);
            }
            case ConditionalExpressionTree choice -> {
                sink.accept(GAP);
                write(choice.getTrueExpression(), sink);
                sink.accept(GAP);
                write(choice.getFalseExpression(), sink);
                sink.accept(GAP);
            }
            default -> sink.accept(GAP);
        }
    }
}
