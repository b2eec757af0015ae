package io.evenkeel.actions.aws;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** Lists the records of hosted zones. Thread-safe. */
sealed interface ZoneRecords {

    /** Returns the records with this name. The result may also contain other records. */
    List<ResourceRecordSet> listName(String zone, String name);

    List<ResourceRecordSet> listAll(String zone);

    /** Calls Route 53 each time. */
    record Live(Route53Client client) implements ZoneRecords {

        private static final String MAX_OF_ONE_NAME = "20";

        @Override
        public List<ResourceRecordSet> listName(String zone, String name) {
            return client
                    .listResourceRecordSets(
                            request -> request.hostedZoneId(zone).startRecordName(name).maxItems(MAX_OF_ONE_NAME))
                    .resourceRecordSets();
        }

        @Override
        public List<ResourceRecordSet> listAll(String zone) {
            return client.listResourceRecordSetsPaginator(request -> request.hostedZoneId(zone))
                    .resourceRecordSets()
                    .stream()
                    .toList();
        }
    }

    /**
     * Reads a zone once for all of its services, because Route 53 allows an account only five requests per second. It
     * does not notice later changes.
     */
    final class Cached implements ZoneRecords {

        private final Live live;
        private final Map<String, ListResourceRecordSetsResponse> firstPages = new HashMap<>();
        private final Map<String, List<ResourceRecordSet>> zones = new HashMap<>();

        Cached(Route53Client client) {
            live = new Live(client);
        }

        /** A zone with several pages is not read in full, because that could take more requests than it saves. */
        @Override
        public synchronized List<ResourceRecordSet> listName(String zone, String name) {
            var page = firstPages.computeIfAbsent(zone,
                    _ -> live.client().listResourceRecordSets(request -> request.hostedZoneId(zone)));
            return Boolean.TRUE.equals(page.isTruncated()) ? live.listName(zone, name) : page.resourceRecordSets();
        }

        @Override
        public synchronized List<ResourceRecordSet> listAll(String zone) {
            return zones.computeIfAbsent(zone, live::listAll);
        }
    }
}
