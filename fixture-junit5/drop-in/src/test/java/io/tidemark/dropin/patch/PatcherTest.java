package io.tidemark.dropin.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

public class PatcherTest {
    private final Patcher patcher = new Patcher(PatcherTest.class.getClassLoader());

    static class Loaded {
        int twice(int number) {
            return 2 * number;
        }
    }

    public static Object on(Object target, String method, Object[] arguments) {
        return arguments[0].equals(0) ? method.length() : Diversion.ORIGINAL;
    }

    @Test
    void agentChangesAClassThatIsAlreadyLoaded() throws Exception {
        Loaded loaded = new Loaded();

        patcher.apply(Patch.of(
                getClass().getPackageName(),
                "PatcherTest$Loaded",
                "PatcherTest",
                Diversion.to(PatcherTest.class, "twice")));

        assertThat(loaded.twice(0)).isEqualTo("twice".length());
        assertThat(loaded.twice(4)).isEqualTo(8);
    }
}
