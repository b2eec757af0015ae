package io.evenkeel.lab;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The names and addresses of the lab's clusters, nodes and agents. Ports are chosen at the start. */
public final class LabPlan {

    public static final ClusterId PRIMARY = new ClusterId("primary");
    public static final ClusterId STANDBY = new ClusterId("standby");
    public static final ServiceId SERVICE = new ServiceId("shop");

    public static final String DNS_ZONE = "evenkeel.test";
    public static final String DNS_NAME = "shop.evenkeel.test";
    /** With real times: a second name for the same clusters, which only Route 53's own health checks move. */
    public static final String PLAIN_NAME = "plain.evenkeel.test";
    public static final String DATA_GROUP = "lab-data";
    public static final String TOPIC = "evenkeel-events";
    public static final String EVENT_BUS = "evenkeel";

    /** A replicated index. Only the primary has it at the start. */
    public static final String REPLICATED_INDEX = "shop-items";

    /** AWS's Region and zones, as far as the lab's endpoint is concerned. */
    public static final String REGION = "us-east-1";
    public static final String STANDBY_REGION = "us-west-2";
    static final List<String> ZONES = List.of("us-east-1a", "us-east-1b", "us-east-1c");

    public static final List<Vantage> VANTAGES = List.of(new Vantage("vantage-a", ZONES.get(0)),
            new Vantage("vantage-b", ZONES.get(1)), new Vantage("vantage-c", ZONES.get(2)));

    /** At most a tenth of the defaults, since a person waits for the result. */
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
    /** Below a minute, CloudWatch reads only periods of 1, 5, 10, 20 and 30 s. */
    static final Duration ALARM_PERIOD = Duration.ofSeconds(5);
    public static final Duration REPLACE_AFTER = Duration.ofSeconds(5);

    private static final int DATA_SLOTS_PER_ZONE = 4;

    private LabPlan() {}

    static String masterName(int number) {
        return "master-" + number;
    }

    /** @param number 1 to 3, one in each zone */
    static String masterHost(int number) {
        return "127.77.1." + number;
    }

    /** Addresses for the data nodes of a zone. A replacement reuses the address of the dead node. */
    static List<String> dataHosts(String zone) {
        int subnet = 2 + ZONES.indexOf(zone);
        return IntStream.rangeClosed(1, DATA_SLOTS_PER_ZONE).mapToObj(i -> "127.77." + subnet + "." + i).toList();
    }

    /** The load balancer of the primary. Clients reach the only node of the standby directly. */
    static String balancerHost() {
        return "127.77.0.1";
    }

    /** Another load balancer of the primary, for {@link #PLAIN_NAME}. */
    static String plainBalancerHost() {
        return "127.77.0.2";
    }

    static String standbyHost() {
        return "127.78.1.1";
    }

    /** What the certificate of a secured engine must name. */
    static List<String> certifiedHosts() {
        var hosts = new ArrayList<>(allHosts());
        hosts.add(DNS_NAME);
        return hosts;
    }

    /** Every address that must have the lab's ports free. */
    static List<String> allHosts() {
        var hosts = new ArrayList<>(primaryHosts());
        hosts.add(standbyHost());
        hosts.add(balancerHost());
        hosts.add(plainBalancerHost());
        return hosts;
    }

    /** Every address that a node of the primary may get. */
    static List<String> primaryHosts() {
        var hosts = new ArrayList<String>();
        for (int i = 1; i <= 3; i++) {
            hosts.add(masterHost(i));
        }
        ZONES.subList(0, 2).forEach(zone -> hosts.addAll(dataHosts(zone)));
        return hosts;
    }
}
