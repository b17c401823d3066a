package io.tidemark.dropin.hooks;

import io.tidemark.dropin.fixtures.Library;
import io.tidemark.dropin.fixtures.Mode;
import io.tidemark.dropin.fixtures.Originals;
import io.tidemark.dropin.fixtures.Outcomes;
import io.tidemark.dropin.fixtures.Refusal;
import io.tidemark.dropin.patch.JUnitEdits;
import io.tidemark.dropin.patch.Patch;
import io.tidemark.dropin.patch.Patcher;
import java.io.IOException;
import java.lang.instrument.UnmodifiableClassException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Lists the patches, and applies each of them once to the class loader of the drop-in. */
final class Installation {
    private static final String HOOKS = Installation.class.getPackageName();

    private static final Patcher PATCHER = new Patcher(Installation.class.getClassLoader());
    private static final Set<String> PATCHED = new HashSet<>();

    private Installation() {}

    /** Replaces the fixtures on the class path. */
    static synchronized void ofFixtures() {
        if (!PATCHED.add(HOOKS) || !isOn()) {
            return;
        }
        of(Library.SPRING, () -> SpringPatches.of(PATCHER));
        of(Library.TESTCONTAINERS, () -> ContainerPatches.of(PATCHER));
        of(Library.STRIMZI, StrimziPatches::of);
    }

    /** Puts the drop-in around the tests of Jupiter. */
    static synchronized void ofJupiter() {
        if (isOn()) {
            apply(Patch.of(
                    "org.junit.jupiter.engine.extension",
                    "MutableExtensionRegistry",
                    "ExtensionRegistry",
                    JUnitEdits.defaultExtension(HOOKS + ".JupiterHook")));
        }
    }

    /** Puts the drop-in around the tests of JUnit 4, unless that belongs to a parent loader, which cannot see this one. */
    static synchronized void ofJUnit4() {
        if (isOn() && PATCHER.defines("org.junit.runners.MethodSorters")) {
            apply(Patch.of(
                    "org.junit.runners",
                    "ParentRunner",
                    "MethodSorters",
                    JUnitEdits.aroundEachTest(HOOKS + ".JUnit4Hook")));
        }
    }

    /** Applies all patches of a library, or leaves its fixtures to the original. */
    private static void of(Library library, Supplier<List<Patch>> source) {
        List<Patch> patches = List.of();
        try {
            patches = source.get();
            PATCHER.apply(patches.toArray(Patch[]::new));
        } catch (IOException
                | ClassNotFoundException
                | UnmodifiableClassException
                | RuntimeException
                | LinkageError e) {
            Originals.addClasses(patches.stream().map(Patch::className).toList());
            Outcomes.left("each fixture of " + library.title(), new Refusal("change this version", e.toString(), e));
        }
    }

    private static void apply(Patch patch) {
        try {
            if (PATCHED.add(patch.className())) {
                PATCHER.apply(patch);
            }
        } catch (IOException
                | ClassNotFoundException
                | UnmodifiableClassException
                | RuntimeException
                | LinkageError e) {
            throw new Refusal("change the class " + patch.className(), e.toString(), e);
        }
    }

    private static boolean isOn() {
        return Mode.ofRun() != Mode.OFF;
    }
}
