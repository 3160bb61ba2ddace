package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives every test of the run the same cluster, which is built for the first and torn down after the last. */
final class SharedCluster implements ParameterResolver {
    private static final ExtensionContext.Namespace OURS = ExtensionContext.Namespace.create(SharedCluster.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(OURS)
                .computeIfAbsent(Built.class, any -> built(), Built.class)
                .stage();
    }

    private static Built built() {
        try {
            return new Built(Optional.of(new TestCluster(new InstallersSetUp())), Optional.empty());
        } catch (IOException | RuntimeException | AssertionError failed) {
            return new Built(Optional.empty(), Optional.of(failed));
        }
    }

    /** The cluster, or the failure of its set-up. Later tests get the same failure without a retry. */
    private record Built(Optional<TestCluster> found, Optional<Throwable> failure) implements AutoCloseable {
        TestCluster stage() {
            return found.orElseThrow(() -> new AssertionError("the stage could not be set up", failure.orElseThrow()));
        }

        @Override
        public void close() throws IOException {
            if (found.isPresent()) {
                found.get().close();
            }
        }
    }
}
