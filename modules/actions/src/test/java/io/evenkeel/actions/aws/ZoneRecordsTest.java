package io.evenkeel.actions.aws;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsRequest;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

class ZoneRecordsTest {

    private static final String ZONE = "Z1";

    @Test
    void oneRequestFindsEveryNameOfASmallZone() {
        var route53 = new PagedZone(20);
        var zones = new ZoneRecords.Cached(route53);

        for (String name : route53.names) {
            assertThat(zones.listName(ZONE, name)).extracting(ResourceRecordSet::name).contains(name);
        }
        assertThat(route53.requests).isEqualTo(1);
    }

    @Test
    void aNameInALargeZoneIsFoundWithoutReadingEveryPage() {
        var route53 = new PagedZone(3_000);
        String last = route53.names.getLast();

        assertThat(new ZoneRecords.Cached(route53).listName(ZONE, last)).extracting(ResourceRecordSet::name)
                .contains(last);
        assertThat(route53.requests).isEqualTo(2);
    }

    @Test
    void eachPageOfAZoneIsReadOnce() {
        var route53 = new PagedZone(700);
        var zones = new ZoneRecords.Cached(route53);

        assertThat(zones.listAll(ZONE)).hasSize(700);
        assertThat(zones.listAll(ZONE)).hasSize(700);
        assertThat(route53.requests).isEqualTo(3);
    }

    /** Returns 300 records per page, as Route 53 does. */
    private static final class PagedZone implements Route53Client {

        private final List<String> names;
        private int requests;

        PagedZone(int records) {
            names = IntStream.range(0, records).mapToObj(number -> "host-" + number + ".lab.").toList();
        }

        @Override
        public ListResourceRecordSetsResponse listResourceRecordSets(ListResourceRecordSetsRequest request) {
            requests++;
            int from = request.startRecordName() == null ? 0 : names.indexOf(request.startRecordName());
            int to = Math.min(names.size(), from + 300);
            return ListResourceRecordSetsResponse.builder()
                    .resourceRecordSets(names.subList(from, to)
                            .stream()
                            .map(name -> ResourceRecordSet.builder().name(name).build())
                            .toList())
                    .isTruncated(to < names.size())
                    .nextRecordName(to < names.size() ? names.get(to) : null)
                    .build();
        }

        @Override
        public String serviceName() {
            return SERVICE_NAME;
        }

        @Override
        public void close() {}
    }
}
