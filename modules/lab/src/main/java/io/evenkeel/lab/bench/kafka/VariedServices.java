package io.evenkeel.lab.bench.kafka;

import io.evenkeel.lab.StandaloneInstallation;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Creates services whose replicated indices differ in their names, mappings, aliases and sizes. */
final class VariedServices {

    static final List<String> NAMES = List.of("shop", "blog", "billing", "crm", "wiki", "maps", "jobs", "mail", "ads",
            "fleet", "media", "travel", "support", "audit", "chat", "stock", "legal", "games", "news", "docs");

    private static final List<String> INDICES =
            List.of("orders_v%d", "events-2026.03.%02d", "users.eu%d", "catalog-%06d", "reviews-de-%d");
    private static final List<Field> FIELDS = List.of(new Field("{\"type\": \"keyword\"}", "\"tag-%d\""),
            new Field("{\"type\": \"long\"}", "%d"), new Field("{\"type\": \"date\"}", "17900000%05d"),
            new Field("{\"type\": \"text\", \"fields\": {\"raw\": {\"type\": \"keyword\"}}}", "\"red chair %d\""),
            new Field("{\"type\": \"text\", \"analyzer\": \"simple\"}", "\"%d rote Stühle\""),
            new Field("{\"type\": \"geo_point\"}", "\"48.%d,11.5\""),
            new Field("{\"type\": \"nested\", \"properties\": {\"n\": {\"type\": \"integer\"}}}", "[{\"n\": %d}]"));
    private static final int CREATED_AT_ONCE = 16;

    /** @param value a format for JSON that takes one number */
    private record Field(String mapping, String value) {}

    private VariedServices() {}

    /** The index that each service has. */
    static String firstIndex(String service) {
        return service + "-main";
    }

    static void add(StandaloneInstallation installation, int services, int indicesEach) {
        var indices = new ArrayList<String>();
        for (String service : NAMES.subList(0, services)) {
            installation.addService(service, firstIndex(service), service + "-*");
            for (int number = 1; number < indicesEach; number++) {
                indices.add(service + "-" + INDICES.get(indices.size() % INDICES.size()).formatted(number));
            }
        }
        var _ = indices.stream()
                .gather(Gatherers.mapConcurrent(CREATED_AT_ONCE, index -> create(installation.primary().url(), index)))
                .toList();
    }

    /** Creates an index with 3 to 40 fields, up to 2 aliases and 1 to 200 documents. Its name is the random seed. */
    private static String create(URI cluster, String index) {
        var random = new Random(index.hashCode());
        var fields = random.ints(random.nextInt(3, 41), 0, FIELDS.size()).mapToObj(FIELDS::get).toList();
        String aliases = IntStream.range(0, random.nextInt(3))
                .mapToObj(number -> "\"view%d-%s\": {}".formatted(number, index))
                .collect(Collectors.joining(", "));
        Indices.call(cluster, "PUT", "/" + index, """
                {"settings": {"auto_expand_replicas": "0-1"}, "aliases": {%s}, "mappings": {"properties": %s}}"""
                .formatted(aliases, toObject(fields.stream().map(Field::mapping).toList())));
        String documents = random.ints(random.nextInt(1, 201), 0, 100_000)
                .mapToObj(number -> toObject(fields.stream().map(field -> field.value().formatted(number)).toList()))
                .map(document -> "{\"index\": {}}\n" + document + "\n")
                .collect(Collectors.joining());
        String response = Indices.call(cluster, "POST", "/" + index + "/_bulk?filter_path=items.*.error", documents);
        if (response.contains("error")) {
            throw new IllegalStateException(index + " has rejected documents: " + response);
        }
        return index;
    }

    private static String toObject(List<String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(number -> "\"field" + number + "\": " + values.get(number))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
