package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.world.FixtureProfile;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.World;
import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * The report of a failed run.
 *
 * @param world the event queue, with the trace
 * @param cause the violated invariant, or an error of the simulation itself
 */
record FailureReport(World world, Throwable cause) {
    private static final int LINES = 60;

    String ofSeed(RunName name, SimulationOptions options, FeatureConfigs configs) {
        return text("Seed " + name) + "Options: " + options
                + (FixtureProfile.isDrawn(name.seed()) ? "; the defaults of the fixture override these" : "")
                + "\nConfigs of the features: " + configs
                + "\nReplay this run: mvn -q -Psimulate -pl broker -am -Dio.tidemark.simulation.run=" + name;
    }

    String ofScenario(Scenario scenario) {
        return text("Scenario " + scenario);
    }

    private String text(String run) {
        StringBuilder text = new StringBuilder();
        text.append(run).append(" fails after ").append(world.nowUs() / World.MS);
        text.append(" virtual ms and ")
                .append(world.eventCount())
                .append(" events:\n  ")
                .append(cause.getMessage());
        text.append("\nThe last events:\n");
        world.trace()
                .lines(LINES)
                .forEach(line -> text.append("  ").append(line).append('\n'));
        if (!(cause instanceof InvariantViolation) || cause.getCause() != null) {
            StringWriter stack = new StringWriter();
            cause.printStackTrace(new PrintWriter(stack));
            text.append(stack);
        }
        return text.toString();
    }
}
