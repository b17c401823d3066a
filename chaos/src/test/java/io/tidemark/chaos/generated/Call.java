package io.tidemark.chaos.generated;

/** The ways in which a test asks for a verdict on a model. */
enum Call {
    /** Without a description of the output. */
    VERIFY,
    /** With a described output. */
    DESCRIBED;

    Design design(long seed) {
        return switch (this) {
            case VERIFY -> Generator.design(seed);

            case DESCRIBED -> Generator.described(seed);
        };
    }

    /** Returns the least share of the harmful forms that get a finding, and not only a question. */
    double leastShareOfFindings() {
        return switch (this) {
            case VERIFY -> 0.6;

            case DESCRIBED -> 0.9;
        };
    }

    /** @throws JudgeProperties.Violated if a property of this call does not hold */
    void check(Design design, Tally tally) throws Exception {
        JudgeProperties properties = new JudgeProperties(
                design, (same, form, allowed) -> ModelRun.judge(this, design, form, allowed, tally), tally);
        switch (this) {
            case VERIFY -> properties.check(true);

            case DESCRIBED -> properties.checkDescribed();
        }
    }
}
