package io.evenkeel.core.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Where something is on AWS, and with which role to call it.
 *
 * @param region such as {@code us-east-1}; null for the Region of the process
 * @param role ARN of the IAM role to assume; null for the credentials of the process
 */
public record AwsPlace(@Nullable String region, @Nullable String role) {

    /** The Region and credentials of the process itself. */
    public static final AwsPlace OWN = new AwsPlace(null, null);
}
