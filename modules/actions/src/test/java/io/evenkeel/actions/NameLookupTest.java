package io.evenkeel.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.evenkeel.testkit.aws.PublishedZone;
import io.evenkeel.testkit.aws.PublishedZones;
import io.evenkeel.testkit.dns.DnsServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

final class NameLookupTest {

    @Test
    void anIpv6AddressEqualsThatOfADnsResponse() throws IOException {
        var response = new AAAARecord(Name.root, DClass.IN, 1, InetAddress.ofLiteral("fd00::a"));

        assertThat(new NameLookup(null).addresses("FD00::a")).containsExactly(response.rdataToString());
    }

    @Test
    void aUrlIsNotAnAddress() {
        assertThatIOException().isThrownBy(() -> new NameLookup(null).addresses("https://search.lab:9200"));
    }

    @Test
    void aNameServerWithoutAnAddressIsAFailedLookup() {
        assertThatIOException().isThrownBy(() -> new NameLookup("[unknown]:53").addresses("search.lab"));
    }

    /** Every hosts file has this name. An entry for a service would hide that its traffic has moved. */
    @Test
    void theHostsFileIsIgnored() throws IOException {
        try (var server = DnsServer.start(new NoZones(), 0)) {
            assertThatIOException()
                    .isThrownBy(() -> new NameLookup("127.0.0.1:" + server.address().getPort()).addresses("localhost"));
        }
    }

    @Test
    @Tag("slow")
    void theSecondNameServerRespondsIfTheFirstIsDown() throws IOException {
        try (var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                var second = DnsServer.start(new NoZones(), 0)) {
            var servers = NameLookup.inTurn(new ExtendedResolver(
                    List.of(new SimpleResolver(new InetSocketAddress(silent.getLocalAddress(), silent.getLocalPort())),
                            new SimpleResolver(second.address()))));
            var question = Record.newRecord(Name.fromString("search.lab."), Type.A, DClass.IN);

            assertThat(servers.send(Message.newQuery(question)).getQuestion()).isEqualTo(question);
        }
    }

    /** Otherwise reset-connections would judge by the IPv6 addresses alone, and could reset the active cluster. */
    @Test
    void aFailedLookupOfIpv4AddressesIsNotHiddenByIpv6Addresses() throws IOException {
        try (var server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> serveOnlyIpv6(server));

            assertThatIOException()
                    .isThrownBy(() -> new NameLookup("127.0.0.1:" + server.getLocalPort()).addresses("search.lab"));
        }
    }

    private static void serveOnlyIpv6(DatagramSocket server) {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[512], 512);
                server.receive(packet);
                var message = new Message(packet.getData());
                var question = message.getQuestion();
                message.getHeader().setFlag(Flags.QR);
                if (question.getType() == Type.A) {
                    message.getHeader().setRcode(Rcode.SERVFAIL);
                } else {
                    message.addRecord(
                            new AAAARecord(question.getName(), DClass.IN, 1, InetAddress.ofLiteral("fd00::a")),
                            Section.ANSWER);
                }
                packet.setData(message.toWire());
                server.send(packet);
            }
        } catch (IOException _) {
            // The test has closed the socket.
        }
    }

    private static final class NoZones implements PublishedZones {

        @Override
        public List<PublishedZone> zones() {
            return List.of();
        }

        @Override
        public boolean healthy(String healthCheckId) {
            return true;
        }
    }
}
