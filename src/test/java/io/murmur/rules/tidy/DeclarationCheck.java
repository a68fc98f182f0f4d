package io.murmur.rules.tidy;

import com.sun.source.tree.ArrayTypeTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import io.murmur.rules.tree.SourceTree;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/// Checks that public top-level types are documented, and that records have no array components.
final class DeclarationCheck implements Check {

    @Override
    public List<Finding> findings(SourceTree source) {
        List<Finding> findings = new ArrayList<>();
        if (source.isTest()) {
            return findings;
        }
        source.unit().getTypeDecls().forEach(type -> checkDocumented(source, type, findings));
        new TreeScanner<@Nullable Void, List<Finding>>() {
            @Override
            public @Nullable Void visitClass(ClassTree node, List<Finding> sink) {
                checkRecord(source, node, sink);
                return super.visitClass(node, sink);
            }
        }.scan(source.unit(), findings);
        return findings;
    }

    private static void checkDocumented(SourceTree source, Tree type, List<Finding> findings) {
        boolean isPublic = type instanceof ClassTree declared
                && declared.getModifiers().getFlags().contains(Modifier.PUBLIC);
        if (isPublic && source.commentOf(type) == null) {
            findings.add(Finding.at(source, type, "public type without a comment"));
        }
    }

    private static void checkRecord(SourceTree source, ClassTree type, List<Finding> findings) {
        if (type.getKind() != Tree.Kind.RECORD) {
            return;
        }
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC)
                    && field.getType() instanceof ArrayTypeTree) {
                findings.add(Finding.at(source, field, "record with an array " + field.getName() + ": wrap it"));
            }
        }
    }
}
