import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates the topic of Confluent's registry, with the {@code kafkastore} settings of its file. */
final class RegistryAuthentication {

    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.load(new StringReader(Files.readString(Path.of(arguments[0])).replace("kafkastore.", "")));
        try (var admin = Admin.create(settings)) {
            if (!admin.listTopics().names().get().contains("_schemas")) {
                admin.createTopics(List.of(new NewTopic("_schemas", 1, (short) 1))).all().get();
            }
        }
    }
}
