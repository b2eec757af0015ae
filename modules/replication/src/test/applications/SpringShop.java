package shop;

import java.util.List;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.annotation.Id;
import org.springframework.data.elasticsearch.annotations.Document;
import org.springframework.data.elasticsearch.annotations.Field;
import org.springframework.data.elasticsearch.annotations.FieldType;
import org.springframework.data.elasticsearch.core.ElasticsearchOperations;
import org.springframework.data.elasticsearch.repository.ElasticsearchRepository;

@Document(indexName = "#{@environment.getProperty('SEARCH_INDEX')}")
record Product(@Id String id, @Field(type = FieldType.Text) String name) {}

interface Products extends ElasticsearchRepository<Product, String> {
    List<Product> findByName(String name);

    long countByName(String name);
}

/** An application that knows nothing of Evenkeel. Its argument is fill, write, rebuild or search. */
@SpringBootApplication
public class SpringShop {
    public static void main(String[] arguments) {
        var context = SpringApplication.run(SpringShop.class, "--spring.main.web-application-type=none",
                "--spring.elasticsearch.uris=" + System.getenv("SEARCH_URL"));
        var products = context.getBean(Products.class);
        var operations = context.getBean(ElasticsearchOperations.class);
        if (arguments[0].equals("rebuild")) {
            operations.indexOps(Product.class).delete();
            operations.indexOps(Product.class).createWithMapping();
        }
        switch (arguments[0]) {
            case "write" -> {
                products.save(new Product(null, "anchor chain"));
                operations.update(new Product("1", "anchor light"));
                products.deleteById("2");
            }
            case "search" -> System.out.println("result: " + products.countByName("anchor")
                    + products.findByName("anchor").stream().map(Product::toString).sorted().toList());
            default -> products.saveAll(IntStream.range(0, 30).mapToObj(n -> new Product("" + n, "anchor")).toList());
        }
        System.exit(0);
    }
}
