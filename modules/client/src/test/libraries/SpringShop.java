package shop;

import co.elastic.clients.json.JsonpMapper;
import co.elastic.clients.transport.ElasticsearchTransport;
import io.evenkeel.client.Cluster;
import io.evenkeel.client.FailoverClient;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.elasticsearch.annotations.Document;
import org.springframework.data.elasticsearch.repository.ElasticsearchRepository;

@Document(indexName = "#{@environment.getProperty('name')}")
record Product(@Id String id, String name) {}

interface Products extends ElasticsearchRepository<Product, String> {
    List<Product> findByName(String name);

    Stream<Product> streamByName(String name);
}

/** Spring Data with our client, or with the official one behind HAProxy. applications.py describes its input and output. */
@SpringBootApplication
public class SpringShop {
    @Bean
    @ConditionalOnProperty(name = "name", havingValue = "spring")
    ElasticsearchTransport elasticsearchTransport(JsonpMapper mapper) {
        return FailoverClient.builder(System.getenv("SEARCH_URL"))
                .clusters("shop", Cluster.of("primary", System.getenv("SEARCH_PRIMARY_URL")),
                        Cluster.of("standby", System.getenv("SEARCH_STANDBY_URL")))
                .basicAuth("app", System.getenv("SEARCH_PASSWORD")).getsFallBack(true).mapper(mapper).build()._transport();
    }

    public static void main(String[] arguments) {
        var context = SpringApplication.run(SpringShop.class, "--name=" + arguments[0], "--logging.level.root=ERROR",
                "--spring.main.web-application-type=none", "--spring.elasticsearch.uris=" + System.getenv("PROXY_URL"));
        var products = context.getBean(Products.class);
        Map<String, Map<String, Callable<?>>> groups = Map.of(
                "fill", Map.of(
                        "saveAll", () -> products.saveAll(IntStream.range(0, 9).mapToObj(n -> new Product("" + n, "anchor")).toList())),
                "read", Map.of(
                        "findByName", () -> products.findByName("anchor"),
                        "page", () -> products.findAll(PageRequest.of(0, 5)).getContent(),
                        "count", products::count,
                        "findById", () -> products.findById("1").orElseThrow(),
                        "findAllById", () -> products.findAllById(List.of("1", "2")),
                        "existsById", () -> List.of(products.existsById("1"), products.existsById("no"))),
                "cursor", Map.of("stream", () -> products.streamByName("anchor").count()),
                "write", Map.of("save", () -> products.save(new Product(null, "sail"))));
        for (var input = new Scanner(System.in); input.hasNextLine(); System.out.println("done")) {
            groups.getOrDefault(input.nextLine(), Map.of()).forEach((name, call) -> System.out.println("result\t" + name + "\t" + describe(call)));
        }
    }

    private static String describe(Callable<?> call) {
        try {
            return call.call().toString();
        } catch (Exception failed) {
            return ("error: " + failed).replaceAll("\\s+", " ");
        }
    }
}
