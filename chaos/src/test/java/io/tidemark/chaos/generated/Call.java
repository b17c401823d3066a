package io.tidemark.chaos.generated;

/** The ways in which a test asks for a verdict on a model. */
enum Call {
    /** {@code verify()} without a description. */
    VERIFY,
    /** {@code verdict()} without a description. */
    VERDICT,
    /** A described output: with {@code verify()} for even seeds, and with {@code verdict()} for odd ones. */
    DESCRIBED;

    Design design(long seed) {
        return switch (this) {
            case VERIFY -> Generator.design(seed);
            case VERDICT -> Generator.forVerdict(seed);
            case DESCRIBED -> Generator.described(seed);
        };
    }

    boolean isStrict(long seed) {
        return this == VERIFY || (this == DESCRIBED && seed % 2 == 0);
    }

    /** Returns the least share of the harmful forms that get a finding, and not only a question. */
    double leastShareOfFindings() {
        return switch (this) {
            case VERIFY -> 0.6;
            case VERDICT -> 0.45;
            case DESCRIBED -> 0.9;
        };
    }

    /** @throws JudgeProperties.Violated if a property of this call does not hold */
    void check(Design design, Tally tally) throws Exception {
        JudgeProperties properties = new JudgeProperties(
                design, (same, form, allowed) -> ModelRun.judge(this, design, form, allowed, tally), tally);
        switch (this) {
            case VERIFY -> properties.check(true);
            case VERDICT -> properties.checkVerdict();
            case DESCRIBED -> properties.checkDescribed(isStrict(design.seed()));
        }
    }
}
