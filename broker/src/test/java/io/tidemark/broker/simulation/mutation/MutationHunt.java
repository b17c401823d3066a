package io.tidemark.broker.simulation.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Searches for a run that detects each mutation, and writes the {@link MutationTable}. It tries the run in the table
 * first, then the seeds from 1 to the first argument, and then the scenarios. With a part of a name as the second
 * argument, it tries only the mutations that match, and prints the results without writing the table.
 */
public final class MutationHunt {
    private static final int WORDS = 140;

    private MutationHunt() {}

    public static void main(String[] arguments) throws IOException {
        int most = Integer.parseInt(arguments[0]);
        String only = arguments.length > 1 ? arguments[1] : "";
        MutationTable table = MutationTable.ofThisModule();
        Map<String, String> known = table.runs();
        List<String> rows = new ArrayList<>();
        int share = Integer.getInteger("io.tidemark.simulation.share", 0);
        int shares = Integer.getInteger("io.tidemark.simulation.shares", 1);
        List<Mutation> hunted = Mutations.every();
        for (int i = share; i < hunted.size(); i += shares) {
            Mutation mutation = hunted.get(i);
            if (mutation.name().contains(only)) {
                String row = hunt(mutation, known.getOrDefault(mutation.name(), "1"), most);
                System.out.println(row);
                rows.add(row);
            }
        }
        if (only.isEmpty() && shares == 1) {
            table.write(rows);
        }
    }

    private static String hunt(Mutation mutation, String known, int most) throws IOException {
        Path folder = Files.createTempDirectory("mutant");
        try (MutantLoader mutant = MutantLoader.of(mutation, folder)) {
            for (String run : Mutations.runsFor(mutation, known, most)) {
                String failure = mutant.failure(run);
                if (!failure.isEmpty() && MutantLoader.passesWithoutMutation(run)) {
                    return rowOf(mutation, run, failure);
                }
            }
            return row(mutation, "none of " + most, "");
        } finally {
            MutantLoader.delete(folder);
        }
    }

    /** Returns the row of the table for a run that detects a mutation. */
    static String rowOf(Mutation mutation, String run, String failure) {
        return row(mutation, run, words(failure));
    }

    private static String row(Mutation mutation, String run, String words) {
        return "| " + mutation.name() + " | " + mutation.rule() + " | " + run + " | " + words + " |";
    }

    private static String words(String failure) {
        String words = failure.split("\n", 3)[1].trim().replace("|", "/");
        return words.length() > WORDS ? words.substring(0, WORDS) + "..." : words;
    }
}
