package io.evenkeel.simulator.rule;

import java.util.List;
import java.util.Optional;

/** The ten rules of one simulation. Some are split into two classes. */
public final class SafetyRules {

    private final List<Rule> rules;
    private final RuleContext context;

    public SafetyRules(RuleContext context) {
        this.context = context;
        rules = List.of(new EvidenceRule(context), new OneEffectRule(), new MasterRule(context),
                new LimitsRule(context), new FactsRule(context), new LastCopyRule(context), new ApprovalRule(context),
                new StandbyRule(context), new ObserverRule(context), new DeliveryRule(), new ExpiryRule(),
                new OrderRule(), new EarlyAlertRule(), new PageRule(context));
    }

    public void on(PipelineEvent event) {
        for (var rule : rules) {
            rule.on(event, context.now());
        }
    }

    /** Returns the first violation. Call this after each event. */
    public Optional<Violation> check() {
        long now = context.now();
        for (var rule : rules) {
            rule.checkOverdue(now);
        }
        for (var rule : rules) {
            var violation = rule.violation();
            if (violation != null) {
                return Optional.of(violation);
            }
        }
        return Optional.empty();
    }
}
