package io.evenkeel.lab;

import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.dns.DnsServer;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.services.route53.model.RRType;

/**
 * Runs the simulated AWS as a separate process, for docker-compose.yml. It prints where the service's DNS name points.
 */
public final class AwsMain {

    private static final int PORT = 4566;
    private static final int DNS_PORT = 5353;

    private AwsMain() {}

    /**
     * Listens on all addresses of the container until it is killed.
     *
     * @param arguments the names of the primary and of the standby cluster in DNS
     */
    public static void main(String[] arguments) throws InterruptedException {
        var aws = AwsEndpoint.start(
                AwsEndpointSettings.defaults().withHost("0.0.0.0").withPort(PORT).withListener(System.out::println),
                InstanceLauncher.NONE);
        var made = new AwsProvision(aws.uri(), RRType.CNAME, List.of(arguments[0]), arguments[1])
                .make(LabDnsStrategy.HEALTH_CHECK, URI.create("http://127.0.0.1:" + PORT));
        DnsServer.start(aws.publishedZones(), InetAddress.ofLiteral("0.0.0.0"), DNS_PORT);
        System.out.println("the health check of shop is " + made.healthCheckId());
        Thread.currentThread().join();
    }
}
