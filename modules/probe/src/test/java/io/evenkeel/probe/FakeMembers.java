package io.evenkeel.probe;

import io.evenkeel.probe.testing.FakeElasticsearch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The nodes of a cluster, on real sockets. Each lists those that are alive. */
final class FakeMembers implements AutoCloseable {

    static final String CLUSTER_UUID = "uuid-1";

    private final List<Node> nodes = new ArrayList<>();
    private boolean publishAddresses = true;

    private record Node(String id, String name, String role, FakeElasticsearch server) {}

    FakeMembers with(String id, String name, String role) {
        nodes.add(new Node(id, name, role, new FakeElasticsearch().local(200,
                "{\"cluster_name\":\"search\",\"nodes\":{\"" + id + "\":{\"name\":\"" + name + "\"}}}")));
        list();
        return this;
    }

    FakeMembers withoutAddresses() {
        publishAddresses = false;
        list();
        return this;
    }

    FakeElasticsearch server(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow().server();
    }

    void kill(String id) {
        var dead = server(id);
        nodes.removeIf(node -> node.id().equals(id));
        list();
        dead.close();
    }

    private void list() {
        String state = "{\"cluster_name\":\"search\",\"cluster_uuid\":\"" + CLUSTER_UUID
                + "\",\"version\":7,\"master_node\":\"x\",\"nodes\":{"
                + each("\"%s\":{\"name\":\"%s\",\"ephemeral_id\":\"e-%1$s\"}") + "}}";
        String addresses = "{\"nodes\":{" + each(publishAddresses
                ? "\"%s\":{\"name\":\"%s\",\"roles\":[\"%s\"],\"http\":{\"publish_address\":\"127.0.0.1:%4$d\"}}"
                : "\"%s\":{\"name\":\"%s\",\"roles\":[\"%s\"]}") + "}}";
        nodes.forEach(node -> node.server()
                .members(200, state)
                .state(200, state)
                .master(200, state)
                .addresses(200, addresses));
    }

    private String each(String format) {
        return nodes.stream()
                .map(node -> format.formatted(node.id(), node.name(), node.role(), node.server().port()))
                .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.server().close());
    }
}
