package io.evenkeel.lab.command;

import io.evenkeel.lab.scenario.Scenario;
import java.util.Iterator;

/** Names of scenarios for the help. */
final class ScenarioNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
        return Scenario.titles().iterator();
    }
}
