package io.evenkeel.actions.elasticsearch;

import io.evenkeel.actions.WriteBlockClient;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.text.ShellLine;
import io.evenkeel.core.text.UrlText;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements the write block of a service with {@link WriteBlocks}. It keeps using one address and its connection until
 * a request fails there. Not thread-safe.
 */
public final class ClusterWriteBlock implements WriteBlockClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @FunctionalInterface
    private interface Requests {
        CallResult send(WriteBlocks blocks) throws CallFailedException;
    }

    private final AdminAccess access;
    private final ServiceId service;
    private final Predicate<String> isOwnUuid;
    private @Nullable ClusterSession session;

    /** @param isOwnUuid whether the {@code cluster_uuid} that an address returns belongs to this cluster */
    public ClusterWriteBlock(AdminAccess access, ServiceId service, Predicate<String> isOwnUuid) {
        this.access = access;
        this.service = service;
        this.isOwnUuid = isOwnUuid;
    }

    @Override
    public CallResult readBlocked(List<DirectIndex> entries) {
        return send(blocks -> blocks.writable(entries).isEmpty()
                ? new CallResult.Done(access.cluster() + " rejects writes")
                : new CallResult.NotDone(access.cluster() + " accepts writes"));
    }

    @Override
    public CallResult block(List<DirectIndex> entries) {
        return change(blocks -> blocks.renew(entries));
    }

    @Override
    public CallResult readUnblocked() {
        return send(WriteBlocks::readUnblock);
    }

    @Override
    public CallResult unblock() {
        return change(WriteBlocks::unblock);
    }

    @Override
    public String describeUnblock(List<String> patterns) {
        String url = access.urls().isEmpty() ? "URL" : access.urls().getFirst().toString().replaceFirst("/+$", "");
        // Without these options, an exclusion that matches nothing fails the request.
        String settings = "/_settings?allow_no_indices=true&ignore_unavailable=true";
        return patterns.stream()
                .map(pattern -> "curl -X PUT " + ShellLine.quote(url + "/" + UrlText.encode(pattern) + settings)
                        + " -H 'Content-Type: application/json' -d '{\"index.blocks.write\": null}'")
                .collect(Collectors.joining("; "));
    }

    /** An address that follows the traffic would otherwise put the block on the active cluster. */
    private CallResult change(Requests requests) {
        return send(blocks -> {
            if (!isOwnUuid.test(blocks.session().readClusterUuid())) {
                throw new CallFailedException(
                        new CallResult.Blocked("an address of " + access.cluster() + " leads to another cluster"));
            }
            return requests.send(blocks);
        });
    }

    private CallResult send(Requests requests) {
        if (access.urls().isEmpty()) {
            return new CallResult.Denied(access.cluster() + " has neither seeds nor nodes");
        }
        if (session == null) {
            session = new ClusterSession(access, TIMEOUT);
        }
        session.renew(TIMEOUT);
        try {
            return requests.send(new WriteBlocks(session, service));
        } catch (CallFailedException failed) {
            close();
            return failed.result();
        }
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
