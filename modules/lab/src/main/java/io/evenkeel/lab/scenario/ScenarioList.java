package io.evenkeel.lab.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Scenarios that run one after the other in one lab. */
public record ScenarioList(List<Scenario> scenarios) {

    /** @throws IllegalArgumentException if the list is empty */
    public ScenarioList {
        if (scenarios.isEmpty()) {
            throw new IllegalArgumentException("no scenario given; there are: " + all());
        }
        scenarios = List.copyOf(scenarios);
    }

    /**
     * Parses the names of scenarios.
     *
     * @param words names, also several in one word, separated by commas
     * @throws IllegalArgumentException for an unknown name
     */
    public static ScenarioList of(List<String> words) {
        var named = new ArrayList<Scenario>();
        for (String word : words) {
            Arrays.stream(word.split(",", -1)).map(String::strip).map(ScenarioList::scenario).forEach(named::add);
        }
        return new ScenarioList(named);
    }

    private static Scenario scenario(String name) {
        return Scenario.named(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no scenario '" + name + "'; there are: " + all()));
    }

    private static String all() {
        return String.join(", ", Scenario.titles());
    }
}
