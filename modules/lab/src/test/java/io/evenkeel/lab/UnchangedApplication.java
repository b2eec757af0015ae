package io.evenkeel.lab;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import java.io.IOException;
import java.util.Map;

/** Writes with the official client and its defaults. Prints the index that has received each write, or the error. */
final class UnchangedApplication {

    private UnchangedApplication() {}

    public static void main(String[] arguments) throws InterruptedException {
        var client = ElasticsearchClient.of(builder -> builder.host(arguments[0]));
        while (true) {
            try {
                System.out.println(
                        "written to " + client.index(write -> write.index("orders").document(Map.of())).index());
            } catch (IOException | RuntimeException failed) {
                System.out.println("failed: " + failed.getClass().getSimpleName());
            }
            Thread.sleep(200);
        }
    }
}
