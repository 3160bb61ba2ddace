package org.bolabaden.outrider;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the calls that a method may make through the program's own code: into lambdas, method references, and every
 * implementation of the program's interfaces. It does not see static initialisers, nor a function that the caller
 * passes in.
 */
final class CallGraph {
    // The JDK calls these methods of an object that it is given.
    private static final Set<String> CALLED_BACK = Set.of("toString", "equals", "hashCode", "compareTo");

    private CallGraph() {}

    /** Returns a chain of calls from the start to each access that matches. */
    static List<String> chains(JavaCodeUnit start, Predicate<JavaAccess<?>> wanted) {
        List<String> found = new ArrayList<>();
        Map<JavaCodeUnit, String> chains = new HashMap<>(Map.of(start, name(start)));
        Deque<JavaCodeUnit> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            JavaCodeUnit caller = open.remove();
            String chain = chains.get(caller);
            for (JavaAccess<?> access : caller.getAccessesFromSelf()) {
                if (wanted.test(access)) {
                    found.add(chain + " > " + access.getTarget().getFullName());
                }
                for (JavaCodeUnit callee : callees(access)) {
                    if (chains.putIfAbsent(callee, chain + " > " + name(callee)) == null) {
                        open.add(callee);
                    }
                }
            }
        }
        return found;
    }

    private static List<JavaCodeUnit> callees(JavaAccess<?> access) {
        if (!(access instanceof JavaCodeUnitAccess<?> call)
                || !call.getTargetOwner().getName().startsWith(CallGraph.class.getPackageName())) {
            return List.of();
        }
        List<JavaCodeUnit> callees = new ArrayList<>();
        call.getTarget().resolveMember().ifPresent(callees::add);
        JavaClass owner = call.getTargetOwner();
        Stream<JavaMethod> indirect = call.getName().equals("<init>")
                ? owner.getMethods().stream()
                        .filter(method -> owner.isAnonymousClass() || CALLED_BACK.contains(method.getName()))
                : owner.getAllSubclasses().stream()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
                        .filter(method -> method.getName().equals(call.getName()));
        indirect.forEach(callees::add);
        return callees;
    }

    private static String name(JavaCodeUnit unit) {
        return unit.getOwner().getSimpleName() + "." + unit.getName();
    }
}
