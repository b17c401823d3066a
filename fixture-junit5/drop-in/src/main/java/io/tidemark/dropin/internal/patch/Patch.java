package io.tidemark.dropin.internal.patch;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The changes to one class, and what they need in it. A patch without edits only checks the class.
 *
 * @param neighbour a class of the same package that does not load the changed one. Java lets a library define a class only
 *     beside another one
 */
public record Patch(String className, String neighbour, List<Edit> edits, List<String> members) {
    /** A change to some methods, which fits if it has matched all {@code places}. */
    public record Edit(List<String> places, Change change) {}

    public interface Change {
        /**
         * Returns a visitor that writes the changed method to {@code code}, or {@code code} itself for no change.
         *
         * @param matched gets each place that is changed
         */
        MethodVisitor of(String name, String descriptor, int access, MethodVisitor code, Set<String> matched);
    }

    /** Returns a patch of a class; both names are simple names in the package. */
    public static Patch of(String inPackage, String name, String neighbour, Edit... edits) {
        return new Patch(inPackage + "." + name, inPackage + "." + neighbour, List.of(edits), List.of());
    }

    /** Adds members that the class itself must declare: {@code "field"}, {@code "method()"} or {@code "either|or"}. */
    public Patch using(String... more) {
        return new Patch(
                className,
                neighbour,
                edits,
                Stream.concat(members.stream(), Stream.of(more)).toList());
    }

    /** @throws IllegalArgumentException if an edit has not matched, or a member is missing */
    byte[] applyTo(byte[] classFile) {
        Set<String> declared = new HashSet<>();
        Set<String> matched = new HashSet<>();
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public FieldVisitor visitField(
                            int access, String name, String descriptor, String signature, @Nullable Object value) {
                        declared.add(name);
                        return super.visitField(access, name, descriptor, signature, value);
                    }

                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        declared.add(name + "()");
                        MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
                        if ((access & Opcodes.ACC_BRIDGE) == 0) {
                            for (Edit edit : edits) {
                                code = edit.change.of(name, descriptor, access, code, matched);
                            }
                        }
                        return code;
                    }
                },
                0);
        List<String> missing = Stream.concat(
                        edits.stream().flatMap(edit -> edit.places.stream()).filter(place -> !matched.contains(place)),
                        members.stream().filter(names -> Arrays.stream(names.split("\\|"))
                                .noneMatch(declared::contains)))
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(className + " lacks " + missing);
        }
        return writer.toByteArray();
    }
}
