package io.evenkeel.core.simulator.rule;

/**
 * A broken rule.
 *
 * @param rule its number in docs/understand/architecture.md
 * @param name short text of the rule
 * @param what how it was broken
 */
public record Violation(int rule, String name, String what) {

    @Override
    public String toString() {
        return "rule " + rule + " (" + name + "): " + what;
    }
}
