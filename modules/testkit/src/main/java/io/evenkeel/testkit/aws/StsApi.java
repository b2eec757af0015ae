package io.evenkeel.testkit.aws;

import java.time.Duration;
import java.time.Instant;

/** The part of STS that returns the caller's identity, and credentials of any role. */
final class StsApi implements ServiceApi {
    private static final Duration SESSION = Duration.ofHours(1);

    private final String accountId;

    StsApi(String accountId) {
        this.accountId = accountId;
    }

    @Override
    public AwsResponse handle(AwsRequest request) {
        if (request.action().equals("AssumeRole")) {
            return AwsResponse.query(request,
                    result -> result.element("Credentials",
                            credentials -> credentials.text("AccessKeyId", "ASIALAB")
                                    .text("SecretAccessKey", "lab")
                                    .text("SessionToken", request.required("RoleArn"))
                                    .text("Expiration", Instant.now().plus(SESSION).toString())));
        }
        if (!request.action().equals("GetCallerIdentity")) {
            throw ServiceApi.unknown(request);
        }
        return AwsResponse.query(request,
                result -> result.text("Arn", "arn:aws:iam::" + accountId + ":user/lab")
                        .text("UserId", "AIDALAB")
                        .text("Account", accountId));
    }
}
