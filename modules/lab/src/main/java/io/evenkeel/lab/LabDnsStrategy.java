package io.evenkeel.lab;

/** The DNS strategies, with their names in the configuration. */
public enum LabDnsStrategy {
    HEALTH_CHECK("health-check"), CLOUDWATCH_ALARM("cloudwatch-alarm");

    private final String configName;

    LabDnsStrategy(String configName) {
        this.configName = configName;
    }

    @Override
    public String toString() {
        return configName;
    }
}
