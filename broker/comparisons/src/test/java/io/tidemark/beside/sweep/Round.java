package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Plays a scene once on both brokers. It ends early after a difference that may have left them in different states. */
final class Round {
    private static final int REQUESTS = 100;

    private final Generator generator;
    private final Side kafka;
    private final Side ours;
    private final List<Step> steps = new ArrayList<>();

    /** @param unexplained the signatures of the differences that are not accepted */
    record Step(Request request, Side.Answer kafka, Side.Answer ours, List<String> unexplained) {
        boolean isEqual() {
            return kafka.fields().equals(ours.fields());
        }

        boolean isSuccess() {
            return isEqual()
                    && Set.copyOf(kafka.fields().findValuesAsText("errorCode")).equals(Set.of("0"));
        }

        String signature() {
            return request.name() + " " + unexplained.get(0);
        }

        @Override
        public String toString() {
            return request + " changed " + request.changes() + "\n  Kafka: " + Request.text(kafka.fields()) + " "
                    + kafka.messages()
                    + (isEqual() ? "" : "\n  ours:  " + Request.text(ours.fields()) + " " + ours.messages());
        }
    }

    Round(Generator generator, Side kafka, Side ours) {
        this.generator = generator;
        this.kafka = kafka;
        this.ours = ours;
    }

    List<Step> play(Scene scene) throws IOException {
        int count = scene.first().size() + (scene.usual().isEmpty() ? 0 : REQUESTS);
        for (int i = 0; i < count; i++) {
            Request request =
                    i < scene.first().size() ? generator.unchanged(scene.first().get(i)) : generator.next();
            if (!Departure.isWithheld(request) && !keepsStatesEqual(compare(request))) {
                break;
            }
        }
        if (steps.size() < scene.first().size() && steps.stream().allMatch(step -> step.unexplained.isEmpty())) {
            throw new IllegalStateException("Not all first requests of " + scene.name() + " were sent: " + steps);
        }
        for (Scene.Line line : scene.last()) {
            Request request = generator.unchanged(line);
            kafka.ask(request);
            ours.ask(request);
        }
        return steps;
    }

    private Step compare(Request request) {
        try {
            Side.Answer byKafka = kafka.ask(request);
            Side.Answer byOurs = ours.ask(request);
            List<String> unexplained = Difference.between(byKafka.fields(), byOurs.fields()).stream()
                    .filter(signature ->
                            Departure.ALL.stream().noneMatch(departure -> departure.explains(request, signature)))
                    .toList();
            Step step = new Step(request, byKafka, byOurs, unexplained);
            steps.add(step);
            if (step.isEqual()) {
                generator.remember(request, byKafka.fields());
            }
            return step;
        } catch (IOException | RuntimeException e) {
            throw new IllegalStateException(
                    "Cannot compare " + request + "\nafter "
                            + steps.subList(Math.max(0, steps.size() - 2), steps.size()),
                    e);
        }
    }

    private static boolean keepsStatesEqual(Step step) {
        return step.request.onlyReads()
                || (step.isEqual() && step.kafka.fields().isObject())
                || Difference.between(step.kafka.fields(), step.ours.fields()).contains(Difference.GROUPING)
                || (isRefusal(step.kafka.fields()) && isRefusal(step.ours.fields()));
    }

    static boolean isRefusal(JsonNode answer) {
        List<String> codes = answer.findValuesAsText("errorCode");
        return !codes.isEmpty() && !codes.contains("0");
    }
}
