package io.evenkeel.elasticsearch.index;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import java.util.regex.Pattern;

/** Chooses {@code auto_expand_replicas} for the indices that Evenkeel creates for itself. */
public final class AutoExpand {

    /** One replica, but a cluster of a single node stays green. */
    public static final String ONE_REPLICA = "0-1";

    private static final Pattern ZONES = Pattern.compile("multiple of total awareness attributes \\[(\\d{1,3})]");

    @FunctionalInterface
    public interface Creation {
        /** Sends the request that creates the index, with this value of the setting. */
        Answer send(String replicas) throws ClusterException;
    }

    private AutoExpand() {}

    /**
     * Creates an index with the wanted range of replicas. OpenSearch can require the same number of shard copies in
     * each zone. It then names the number of zones in its error, and the index gets up to one shard copy per zone.
     *
     * @return the last response, whatever its status is
     */
    public static Answer create(String wanted, Creation creation) throws ClusterException {
        var answer = creation.send(wanted);
        var zones = ZONES.matcher(answer.body().at("/error/reason").asText());
        return zones.find() ? creation.send("0-" + (Integer.parseInt(zones.group(1)) - 1)) : answer;
    }
}
