package io.tidemark.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("lint")
class GeneralRulesTest {
    private static final String PACKAGE = "io.tidemark.rules.violating";

    private static final ModuleCode VIOLATING = violating();

    /** Returns the classes that break the rules on purpose. */
    private static ModuleCode violating() {
        ModuleCode tests = ModuleCode.of(Path.of("src/test/java"));
        return new ModuleCode(
                tests.files().stream()
                        .filter(file -> file.packageName().startsWith(PACKAGE))
                        .toList(),
                tests.classes().that(JavaClass.Predicates.resideInAPackage(PACKAGE + "..")));
    }

    static Stream<Arguments> violations() {
        return Stream.of(
                Arguments.of(GeneralRules.NULL_MARKED, "package " + PACKAGE + ".unmarked has no @NullMarked"),
                Arguments.of(GeneralRules.NO_STATIC_STATE, "KeepsStaticState.count is static, and not final"),
                Arguments.of(GeneralRules.NO_STATIC_STATE, "KeepsStaticState.NEXT_ID is static, and its type"),
                Arguments.of(GeneralRules.NO_STATIC_STATE, "KeepsStaticState.CACHE is static, and its type"),
                Arguments.of(GeneralRules.NO_REFLECTION, "LooksUpByName.find"),
                Arguments.of(GeneralRules.GUARDED_HTTP, "ServesHttp.create"),
                Arguments.of(GeneralRules.CONSTRUCTOR_PARAMETERS, "TakesManyArguments.<init>"),
                Arguments.of(GeneralRules.NO_PACKAGE_CYCLES, "Cycle detected"),
                Arguments.of(GeneralRules.OFFERED_PACKAGES, "UsesOtherModule uses io.tidemark.rules.other.internal"),
                Arguments.of(Reachability.from(PACKAGE + ".program.Program"), "refers to OnlyForTests"));
    }

    @ParameterizedTest
    @MethodSource("violations")
    void reportsTheViolationAndWhatToDo(CodeRule rule, String violation) {
        assertThatThrownBy(() -> rule.check(VIOLATING, Map.of()))
                .hasMessageContaining(violation)
                .hasMessageContaining(rule.advice());
    }

    static Stream<Arguments> exceptions() {
        return Stream.of(
                Arguments.of(GeneralRules.NULL_MARKED, PACKAGE + ".unmarked"),
                Arguments.of(GeneralRules.NO_STATIC_STATE, "KeepsStaticState"),
                Arguments.of(GeneralRules.NO_REFLECTION, "LooksUpByName"),
                Arguments.of(GeneralRules.CONSTRUCTOR_PARAMETERS, "TakesManyArguments"),
                Arguments.of(
                        GeneralRules.NO_PACKAGE_CYCLES, PACKAGE + ".cycle.order -> " + PACKAGE + ".cycle.invoice"));
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void allowsAnExceptionWhileItIsNeeded(CodeRule rule, String exception) {
        assertThatCode(() -> rule.check(VIOLATING, Map.of(exception, "reason"))).doesNotThrowAnyException();

        assertThatThrownBy(() -> rule.check(VIOLATING, Map.of(exception, "reason", "a -> b", "old reason")))
                .hasMessageContaining("Delete the exception for [a -> b]")
                .hasMessageContaining("old reason");
    }

    @Test
    void offerCountsOnlyForItsModulesAndWhileItIsUsed() {
        List<String> lines =
                List.of("io.tidemark.rules.other.internal to chaos, spring", "io.tidemark.internal.idle to spring");

        assertThat(Exports.violations(VIOLATING, Exports.offersTo("chaos", lines)))
                .isEmpty();
        assertThat(Exports.violations(VIOLATING, Exports.offersTo("connect", lines)))
                .singleElement()
                .asString()
                .contains("not offered");
        assertThat(Exports.violations(VIOLATING, Exports.offersTo("spring", lines)))
                .containsExactly("io.tidemark.internal.idle is offered to this module, which does not use it");
    }

    @Test
    void usedCodeIsReachable() {
        CodeRule rule = Reachability.from(PACKAGE + ".program.Program");

        assertThat(rule.search().violations(VIOLATING, Set.of()))
                .noneMatch(violation -> violation.endsWith("Used") || violation.endsWith("Constants"));
    }

    @Test
    void thisModuleFollowsTheRules() {
        GeneralRules.check(ModuleCode.ofThisModule(), Map.of());
    }
}
