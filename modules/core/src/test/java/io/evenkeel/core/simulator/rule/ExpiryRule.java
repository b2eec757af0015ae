package io.evenkeel.core.simulator.rule;

/** Rule 8: decisions expire. */
final class ExpiryRule extends Rule {

    /** A process takes the time from ticks. The newest may be 2 s old, and its delivery takes time. Milliseconds. */
    private static final long CLOCK = 3_000;

    private final RuleContext context;

    ExpiryRule(RuleContext context) {
        super(8, "no call after the request has expired");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        if (event instanceof PipelineEvent.Called(var claim)) {
            long late = now - claim.request().expiresAt().toEpochMilli();
            require(late <= CLOCK + context.world().clocks().error(),
                    "AWS was called for " + claim.request().id() + " " + late + " ms after it expired");
        }
    }
}
