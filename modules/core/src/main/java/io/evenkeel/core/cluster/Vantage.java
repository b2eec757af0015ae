package io.evenkeel.core.cluster;

/**
 * A vantage point: a location from which agents probe nodes and clusters. All of its agents share one vote.
 *
 * @param zone the failure domain of the vantage point, which on AWS is an Availability Zone
 */
public record Vantage(String name, String zone) {
    /** The name of the vantage point inside {@code evenkeel standalone}. */
    public static final String THIS_HOST = "this-host";

    public Vantage {
        Names.checked("vantage", name);
        Names.checked("zone", zone);
    }
}
