package io.murmur.rules.lint;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.List;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.tools.Diagnostic;
import org.jspecify.annotations.Nullable;

/// A compiler plugin that forbids `default` in a switch over a sealed type. A new subtype then does not compile until
/// every switch handles it. Tests may match one subtype and omit the others.
public final class SealedSwitch implements Plugin {

    @Override
    public String getName() {
        return SealedSwitch.class.getSimpleName();
    }

    @Override
    public void init(JavacTask compiler, String... arguments) {
        Trees trees = Trees.instance(compiler);
        compiler.addTaskListener(new TaskListener() {
            @Override
            public void finished(TaskEvent event) {
                if (event.getKind() != TaskEvent.Kind.ANALYZE
                        || event.getSourceFile().getName().matches("(src/test|load-tests)/.*")) {
                    return;
                }
                TreePath type = trees.getPath(event.getTypeElement());
                // The type is null for a package.
                if (type != null) {
                    new Switches(trees).scan(type, null);
                }
            }
        });
    }

    private static final class Switches extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final Trees trees;

        Switches(Trees trees) {
            this.trees = trees;
        }

        @Override
        public @Nullable Void visitSwitch(SwitchTree node, @Nullable Void none) {
            judge(node.getExpression(), node.getCases());
            return super.visitSwitch(node, null);
        }

        @Override
        public @Nullable Void visitSwitchExpression(SwitchExpressionTree node, @Nullable Void none) {
            judge(node.getExpression(), node.getCases());
            return super.visitSwitchExpression(node, null);
        }

        private void judge(ExpressionTree selector, List<? extends CaseTree> cases) {
            if (trees.getTypeMirror(new TreePath(getCurrentPath(), selector)) instanceof DeclaredType type
                    && type.asElement().getModifiers().contains(Modifier.SEALED)) {
                cases.stream()
                        .filter(each -> each.getLabels().stream().anyMatch(DefaultCaseLabelTree.class::isInstance))
                        .forEach(this::report);
            }
        }

        private void report(CaseTree wrong) {
            String sentence = "[SealedSwitch] default over a sealed type hides new subtypes";
            trees.printMessage(
                    Diagnostic.Kind.WARNING, sentence, wrong, getCurrentPath().getCompilationUnit());
        }
    }
}
