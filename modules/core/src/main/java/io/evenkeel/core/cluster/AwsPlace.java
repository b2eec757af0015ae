package io.evenkeel.core.cluster;

/**
 * Where something is on AWS, and with which role to call it.
 *
 * @param region such as {@code us-east-1}; empty for the Region of the process
 * @param role ARN of the IAM role to assume; empty for the credentials of the process
 */
public record AwsPlace(String region, String role) {

    /** The Region and credentials of the process itself. */
    public static final AwsPlace OWN = new AwsPlace("", "");
}
